// The link checker. It runs in a browser, so that pages are parsed and links are resolved as for a reader.
// Takes the site's address, the paths of its pages and its language ids. Returns one message per problem.
const [root, paths, languages, answer] = arguments;
const MAX_DESCRIPTION = 155;
const problems = new Set();
const files = new Map();
const firstUses = new Map();

// A document for a page or an SVG, the text of a style sheet, "" for another file, and null for a missing one.
async function download(url) {
  const isDocument = /(\/|\.html|\.svg)$/.test(url);
  // The server lists a folder that has no index, and redirects to a folder that lacks its slash.
  const response = await fetch(url.replace(/\/$/, '/index.html'), { method: isDocument || url.endsWith('.css') ? 'GET' : 'HEAD' });
  if (!response.ok || response.redirected) return null;
  const text = await response.text();
  if (isDocument) return new DOMParser().parseFromString(text, 'text/html');
  for (const [, , inUrl, imported] of text.matchAll(/url\((["']?)(.*?)\1\)|@import "(.*?)"/g)) {
    const link = inUrl ?? imported;
    if (!link.startsWith('#')) await checkLink(url, link, false);
  }
  return text;
}

function load(url) {
  if (!files.has(url)) files.set(url, download(url));
  return files.get(url);
}

const report = (url, problem) => problems.add(`/${url.slice(root.length)}: ${problem}`);

async function checkLink(from, link, mayLeave) {
  const url = new URL(link, from);
  if (url.protocol === 'data:' || (mayLeave && url.origin !== location.origin)) return;
  if (!url.href.startsWith(root)) return report(from, `${link} is outside the site`);
  const target = await load(url.origin + url.pathname);
  if (target === null) return report(from, `${link} is missing`);
  const anchor = decodeURIComponent(url.hash.slice(1));
  // A fragment such as `run=…` is for the app.
  const isAnchor = anchor !== '' && !/^\w+=/.test(anchor);
  if (isAnchor && !target.getElementById?.(anchor)) report(from, `${link} has no anchor`);
}

function checkHead(path, page) {
  const [url, language] = [root + path, path.split('/')[0]];
  if (!page.documentElement.lang.startsWith(language)) report(url, 'wrong language');
  if (page.querySelector('meta[name=robots][content*=noindex]')) return;
  const description = page.querySelector('meta[name=description]')?.content ?? '';
  if ([...description].length > MAX_DESCRIPTION) report(url, 'the description is too long');
  for (const [name, text] of [['title', page.title], ['description', description]]) {
    const key = `${language} ${name} ${text}`;
    if (text === '') report(url, `no ${name}`);
    else if (firstUses.has(key)) report(url, `same ${name} as /${firstUses.get(key)}`);
    else firstUses.set(key, path);
  }
  for (const [tag, id] of [...languages.map((id) => [id, id]), ['x-default', languages[0]]]) {
    const link = page.querySelector(`link[rel=alternate][hreflang|="${tag}"]`)?.getAttribute('href');
    if (!link || new URL(link, url).href !== root + path.replace(language, id)) report(url, `wrong hreflang ${tag}`);
  }
}

async function checkPage(path) {
  const url = root + path;
  const page = await load(url);
  // The root is a copy of the first language's start page.
  if (path !== '') checkHead(path, page);
  const ids = new Set();
  for (const { id } of page.querySelectorAll('[id]')) {
    if (ids.has(id)) report(url, `#${id} is used twice`);
    ids.add(id);
  }
  const unknown = page.documentElement.outerHTML.match(/⟨[a-z\d-]+⟩/);
  if (unknown) report(url, `no message ${unknown}`);
  for (const name of ['href', 'src', 'action']) {
    for (const element of page.querySelectorAll(`[${name}]`)) {
      await checkLink(url, element.getAttribute(name), element.localName === 'a');
    }
  }
}

(async () => {
  for (const path of paths) await checkPage(path);
  return [...problems];
})().then(answer, (error) => answer([String(error)]));
