// How does the page open without a network?
//
// One build of it is kept whole: the page, and the folder that is named after the build and holds
// all other files. `cargo lab-build` writes the first line of this file, with that name (BUILD) and
// what is in the folder (FILES), so a new build is a new worker, and the browser installs it while
// the old one goes on. The page itself is always asked of the server first: whoever reloads gets
// the newest build, and its own folder with it. Only without an answer is it the one that is kept.

const HOME = registration.scope;
const OURS = `slotscope ${HOME} `;
const NAME = OURS + BUILD;
/// After so long the kept page opens: a network that answers nobody is worse than none.
const PATIENCE_MS = 5000;

addEventListener("install", (event) => event.waitUntil(keep().then(() => skipWaiting())));
addEventListener("activate", (event) => event.waitUntil(forget().then(() => clients.claim())));
addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  const address = origin + pathname;
  // Whatever else is served from here is not ours: another project may have this port tomorrow.
  if (event.request.method !== "GET") return;
  if (address === HOME || address === `${HOME}index.html`) event.respondWith(page(event.request));
  else if (address.startsWith(`${HOME}build-`)) event.respondWith(file(event.request));
});

/// Files come one after the other, so that a reader who goes on meanwhile does not wait for them.
async function keep() {
  const cache = await caches.open(NAME);
  for (const name of FILES) {
    const address = `${HOME}${BUILD}/${name}`;
    if (await cache.match(address)) continue;
    // What the page has loaded already is not loaded again: this name never meant another file.
    const answer = await fetch(address, { cache: "force-cache" });
    if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
    await cache.put(address, answer);
  }
  const text = await (await fetch(HOME, { cache: "no-cache" })).text();
  if (!text.includes(BUILD)) throw new Error("the server has another build by now");
  const headers = { "content-type": "text/html; charset=utf-8" };
  await cache.put(HOME, new Response(text, { headers }));
}

/// The build before this one may still be open in another window, and goes with the next one.
async function forget() {
  const old = (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== NAME);
  await Promise.all(old.slice(0, -1).map((name) => caches.delete(name)));
}

async function page(request) {
  const late = new Promise((_, fail) => setTimeout(fail, PATIENCE_MS));
  const answer = await Promise.race([fetch(request, { cache: "no-cache" }), late]).catch(() => {});
  if (answer?.ok || answer?.type === "opaqueredirect") return answer;
  return (await (await caches.open(NAME)).match(HOME)) ?? answer ?? Response.error();
}

async function file(request) {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}
