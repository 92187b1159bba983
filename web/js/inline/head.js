// Runs in the head of every page, before the first paint.
(() => {
  const html = document.documentElement, data = html.dataset, query = new URLSearchParams(location.search);
  // All URLs are relative, and some servers serve a folder's page without the trailing slash.
  if (!/(\/|\/index|\.html?)$/.test(location.pathname)) history.replaceState(null, "", `${location.pathname}/${location.search}${location.hash}`);
  // A live page changes its path, so relative URLs would not stay valid.
  for (const name of ["root", "files"]) data[name] = new URL(data[name] || "", location.href).href;
  html.classList.add("js");

  const stored = (/** @type {string} */ key) => {
    try { return localStorage.getItem(`slotscope-${key}`); } catch { return null; }
  };
  data.theme = query.get("theme") || stored("theme") || (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");

  if (location.protocol === "file:") data.failure = "file";
  else if (typeof WebAssembly !== "object") data.failure = "wasm";
  else if (!CSS.supports("selector(:has(a)) and (color: color-mix(in srgb, red, red))")) data.failure = "old";

  // A plain file server sends no frame-ancestors header, so the page refuses other sites' frames itself.
  const isEmbed = "embeddable" in data || (Boolean(data.languages) && query.get("embed") === "yes");
  if (window !== top) data.framed = isEmbed || window.frameElement ? "yes" : "refused";

  // The prerendered page is not the one that such a link opens.
  if (/^#\/./.test(location.hash) || query.has("embed")) data.rerouted = "";
  else if (data.languages && !data.framed && data.failure !== "file") {
    const known = data.languages.split(" ");
    const wanted = [query.get("lang"), stored("lang"), ...navigator.languages].map((tag) => (tag || "").toLowerCase().split(/[-_]/)[0]);
    const lang = wanted.find((id) => known.includes(id));
    if (lang && lang !== data.lang) location.replace(`${data.root}${lang}/${location.search}${location.hash}`);
  }

  // The module carries out this press when it has loaded.
  addEventListener("click", ({ target }) => {
    const button = target instanceof Element && target.closest("#prerendered [data-early-press]");
    if (button) button.setAttribute("data-early-press", "pressed");
  });
})();
