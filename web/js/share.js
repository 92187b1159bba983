// Operates the share menu of web/src/view/share_menu.rs. A live page puts its content into data attributes.

/** Twice the size stays sharp on slides. */
const PNG_SCALE = 2;
const observer = new MutationObserver(([{ target }]) => fill(/** @type {HTMLElement} */ (target)));

/** @param {string} url */
function embedCode(url) {
  const frame = document.createElement("iframe");
  Object.assign(frame, { src: new URL(url, location.href).href, width: "100%", height: "560", title: "Slotscope" });
  frame.style.border = "0";
  return frame.outerHTML;
}

/** @param {HTMLElement} menu */
async function fill(menu) {
  const { link, embed, picture } = menu.dataset;
  const [linkField, embedField] = menu.querySelectorAll("input");
  linkField.value = link ?? location.href;
  if (embed) embedField.value = embedCode(embed);
  menu.querySelector("output")?.replaceChildren();
  const svg = picture ?? (embed && !link ? (await import("./figure-export.js")).pictureSvg() : "");
  const image = menu.querySelector("img");
  if (svg) image?.setAttribute("src", `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`);
  else image?.removeAttribute("src");
}

/** @param {HTMLImageElement} image @returns {Promise<Blob>} */
async function toPng(image) {
  await image.decode();
  const canvas = new OffscreenCanvas(image.naturalWidth * PNG_SCALE, image.naturalHeight * PNG_SCALE);
  const context = canvas.getContext("2d");
  if (!context) throw new Error("no canvas");
  context.fillStyle = "white";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}

/** @param {HTMLImageElement} image @param {string} format */
async function download(image, format) {
  const href = format === "png" ? URL.createObjectURL(await toPng(image)) : image.src;
  Object.assign(document.createElement("a"), { href, download: `slotscope.${format}` }).click();
}

/** @param {HTMLElement} menu @param {HTMLElement} button @returns {Promise<boolean>} whether something was copied */
async function press(menu, button) {
  const { shareCopy, sharePicture } = button.dataset;
  const field = shareCopy && document.getElementById(shareCopy), image = menu.querySelector("img");
  if (field instanceof HTMLInputElement) {
    // If the browser refuses, the reader can copy the selection.
    field.select();
    await navigator.clipboard.writeText(field.value);
    return true;
  }
  if (image && sharePicture === "copy") {
    await navigator.clipboard.write([new ClipboardItem({ "image/png": toPng(image) })]);
    return true;
  }
  if (image && sharePicture) await download(image, sharePicture);
  return false;
}

// The event does not bubble.
document.addEventListener("beforetoggle", ({ target: menu }) => {
  if (!(menu instanceof HTMLElement) || menu.id !== "share-menu" || menu.matches(":popover-open")) return;
  observer.observe(menu, { attributes: true });
  fill(menu);
}, true);

document.addEventListener("click", async ({ target }) => {
  const button = target instanceof Element && target.closest("#share-menu button"), menu = button && button.closest("#share-menu");
  if (!(button instanceof HTMLElement && menu instanceof HTMLElement)) return;
  const status = await press(menu, button).then((isCopied) => (isCopied ? button.dataset.copied : ""), () => menu.dataset.failed);
  menu.querySelector("output")?.replaceChildren(status ?? "");
});
