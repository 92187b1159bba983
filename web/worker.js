// The service worker, which lets the page open without a network.
//
// It caches one complete build: the page, and the build's folder with all other files. The bundler
// prepends a line with the folder's name (BUILD) and contents (FILES), so each build is a new worker,
// which the browser installs while the old one keeps running. The page itself is fetched from the
// network first, so a reload gets the newest build. The cached page is only a fallback.

const HOME = registration.scope;
const CACHE_PREFIX = `slotscope ${HOME} `;
const CACHE_NAME = CACHE_PREFIX + BUILD;
// After this long the cached page opens, so that a stalled network does not block it.
const TIMEOUT_MS = 5000;

addEventListener("install", (event) => event.waitUntil(precache().then(() => skipWaiting())));
addEventListener("activate", (event) => event.waitUntil(deleteOldCaches().then(() => clients.claim())));
addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  const address = origin + pathname;
  // Other URLs are left alone: another project may use this port later.
  if (event.request.method !== "GET") return;
  if (address === HOME || address === `${HOME}index.html`) event.respondWith(page(event.request));
  else if (address.startsWith(`${HOME}build-`)) event.respondWith(file(event.request));
});

// Fetches one file at a time, so that the reader's own requests are not delayed.
async function precache() {
  const cache = await caches.open(CACHE_NAME);
  for (const name of FILES) {
    const address = `${HOME}${BUILD}/${name}`;
    if (await cache.match(address)) continue;
    // These URLs are immutable, so files that the page has loaded come from the HTTP cache.
    const response = await fetch(address, { cache: "force-cache" });
    if (!response.ok) throw new Error(`${address}: ${response.status}`);
    await cache.put(address, response);
  }
  const text = await (await fetch(HOME, { cache: "no-cache" })).text();
  if (!text.includes(BUILD)) throw new Error("the server has another build by now");
  const headers = { "content-type": "text/html; charset=utf-8" };
  await cache.put(HOME, new Response(text, { headers }));
}

// Keeps the previous build, which may still be open in another window.
async function deleteOldCaches() {
  const old = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE_NAME);
  await Promise.all(old.slice(0, -1).map((name) => caches.delete(name)));
}

/** @param {Request} request */
async function page(request) {
  const late = new Promise((_, fail) => setTimeout(fail, TIMEOUT_MS));
  const response = await Promise.race([fetch(request, { cache: "no-cache" }), late]).catch(() => {});
  if (response?.ok || response?.type === "opaqueredirect") return response;
  return (await (await caches.open(CACHE_NAME)).match(HOME)) ?? response ?? Response.error();
}

/** @param {Request} request */
async function file(request) {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}
