// The site can be under any path of its host. This finds its top, and opens the "not found" page there.
(async () => {
  const { build, languages = "" } = document.documentElement.dataset;
  const known = languages.split(" "), segments = location.pathname.split("/").filter(Boolean);
  const MAX_DEPTH = 8;
  for (let depth = 0; depth <= Math.min(segments.length, MAX_DEPTH); depth++) {
    const root = [location.origin, ...segments.slice(0, depth), ""].join("/");
    const response = await fetch(`${root}${build}/manifest.json`).catch(() => null);
    if (!response?.ok) continue;
    const rest = segments.slice(depth);
    const lang = [rest[0], ...navigator.languages.map((tag) => tag.split("-")[0])].find((id) => known.includes(id)) ?? known[0];
    const page = `${root}${lang}/404/`;
    if (location.origin + location.pathname !== page) location.replace(`${page}#${rest.join("/")}`);
    return;
  }
})();
