// The service worker, which lets the site open without a network.
//
// It caches one build: all files of the build's folder, and the pages in the reader's languages. The
// bundler prepends a line with the folder's name (BUILD), its contents (FILES) and the pages (PAGES),
// so each build is a new worker, which the browser installs while the old one keeps running. Pages are
// fetched from the network first, so a reload gets the newest build. A cached page is only a fallback.

const HOME = registration.scope;
const CACHE_PREFIX = `slotscope ${HOME} `;
const CACHE_NAME = CACHE_PREFIX + BUILD;
const LANGUAGES = [...new Set(PAGES.map(languageOf))].filter(Boolean);
// After this long the cached page opens, so that a stalled network does not block it.
const TIMEOUT_MS = 5000;
// The pause between two downloads. It keeps them below the rate limit of `slotscope class`.
const PAUSE_MS = 30;

/** The languages that were added since this worker started, so that each is downloaded once. */
const addedLanguages = new Set();

addEventListener("install", (event) => event.waitUntil(precache().then(() => skipWaiting())));
addEventListener("activate", (event) => event.waitUntil(deleteOldCaches().then(() => clients.claim())));
addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(HOME)) return;
  const path = pathOf(request.url);
  // Other URLs are left alone: another project may use this port later.
  if (path.startsWith("build-")) {
    event.respondWith(file(request));
  } else if (path === "" || PAGES.includes(path)) {
    const response = page(request, path);
    event.respondWith(response);
    if (request.destination === "document") event.waitUntil(response.then(() => addLanguage(languageOf(path))));
  }
});

/**
 * The path below HOME, in the form that PAGES has.
 * @param {string} url
 */
function pathOf(url) {
  return url.slice(HOME.length).split(/[?#]/)[0].replace(/index\.html$/, "");
}

/** @param {string} path */
function languageOf(path) {
  return path.split("/")[0];
}

/**
 * @param {number} ms
 * @returns {Promise<undefined>}
 */
function sleep(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

async function precache() {
  const languages = await readerLanguages();
  await download(FILES.map((name) => `${BUILD}/${name}`));
  await download(["", ...PAGES.filter((path) => languages.includes(languageOf(path)))]);
}

// The languages of the open windows and of earlier builds. If there are none, that of the browser.
async function readerLanguages() {
  const windows = await clients.matchAll({ includeUncontrolled: true });
  const open = windows.map(({ url }) => languageOf(pathOf(url)) || new URL(url).searchParams.get("lang"));
  const cached = await Promise.all(LANGUAGES.map((id) => caches.match(`${HOME}${id}/`, { ignoreVary: true })));
  const used = LANGUAGES.filter((id, index) => open.includes(id) || cached[index]);
  if (used.length > 0) return used;
  const preferred = navigator.languages.map((tag) => tag.split("-")[0]);
  return [preferred.find((id) => LANGUAGES.includes(id)) ?? "en"];
}

/**
 * Caches the pages of a language. After a failure, the next visit continues.
 * @param {string} id
 */
async function addLanguage(id) {
  if (addedLanguages.has(id)) return;
  addedLanguages.add(id);
  await download(PAGES.filter((path) => languageOf(path) === id)).catch(() => addedLanguages.delete(id));
}

/**
 * Caches what is missing, one file at a time, so that the reader's own requests are not delayed.
 * @param {string[]} paths
 */
async function download(paths) {
  const cache = await caches.open(CACHE_NAME);
  const cached = new Set((await cache.keys()).map((request) => request.url));
  for (const path of paths) {
    if (cached.has(HOME + path)) continue;
    // A build's files are immutable, so those that the page has loaded come from the HTTP cache.
    const isPage = !path.startsWith(BUILD);
    const response = await fetch(HOME + path, { cache: isPage ? "no-cache" : "force-cache", priority: "low" });
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    if (isPage && !(await response.clone().text()).includes(BUILD)) throw new Error("the server has another build by now");
    // A copy has no URL of its own, so it can also answer for the same page in another language.
    await cache.put(HOME + path, isPage ? new Response(response.body, response) : response);
    await sleep(PAUSE_MS);
  }
}

// Keeps the previous build, which may still be open in another window.
async function deleteOldCaches() {
  const old = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE_NAME);
  await Promise.all(old.slice(0, -1).map((name) => caches.delete(name)));
}

/**
 * @param {Request} request
 * @param {string} path
 */
async function page(request, path) {
  const network = fetch(request, { cache: "no-cache" }).catch(() => Response.error());
  const response = await Promise.race([network, sleep(TIMEOUT_MS)]);
  if (response?.ok || response?.type === "opaqueredirect") return response;
  return (await cachedPage(path)) ?? network;
}

/**
 * The page, or else the same page in another language. A live page takes its language from the address.
 * @param {string} path
 */
async function cachedPage(path) {
  const cache = await caches.open(CACHE_NAME);
  const translations = LANGUAGES.map((id) => path.replace(/^[^/]+/, id));
  for (const candidate of [path, ...translations]) {
    const response = await cache.match(HOME + candidate, { ignoreVary: true });
    if (response) return response;
  }
}

/** @param {Request} request */
async function file(request) {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}
