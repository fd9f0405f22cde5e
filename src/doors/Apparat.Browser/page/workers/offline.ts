// Keeps one version of the site for use without a network. A new version takes over once all tabs of the old one are closed.
// A first visit keeps the core of the engine. Other parts follow when they are used, or when the page names them.
export {};
declare const self: ServiceWorkerGlobalScope;
declare const SITE: { version: string; plain: string[]; versioned: string[]; parts: [string, string[]][] };

// Several copies of the site may share a host.
const family = `apparat ${self.registration.scope} `;
const cacheName = family + SITE.version;

const wholeEngine = SITE.parts.flatMap(([, scripts]) => scripts);
const scriptsOf = (parts: string[]) => SITE.parts.flatMap(([part, scripts]) => (parts.includes(part) ? scripts : []));
const find = (name: string | URL) => caches.match(name, { cacheName, ignoreSearch: true, ignoreVary: true });

// A versioned address changes with the content, so the copies that the page has just loaded will do.
async function keep(versioned: string[]) {
  const cache = await caches.open(cacheName);
  await Promise.all(versioned.map(async (name) => (await find(name)) ?? cache.add(new Request(name, { cache: "force-cache" }))));
}

async function install() {
  await keep([...SITE.versioned, ...(self.registration.active ? wholeEngine : scriptsOf(["core"]))]);
  await (await caches.open(cacheName)).addAll(SITE.plain.map((name) => new Request(name, { cache: "reload" })));
}

async function dropOlder() {
  for (const name of await caches.keys()) if (name.startsWith(family) && name !== cacheName) await caches.delete(name);
  await self.clients.claim();
}

const isWhole = async () => (await Promise.all(wholeEngine.map(find))).every(Boolean);

async function answer(request: Request) {
  const address = new URL(request.url);
  if (address.pathname.endsWith("/")) address.pathname += "index.html";
  const kept = await find(address);
  const isOfEngine = address.pathname.includes("/apparat-engine-");
  if (kept) {
    // The host may have a new version by now, and then no longer has the parts that this copy lacks.
    const fresh = isOfEngine || (await isWhole()) ? undefined : await fetch(request).catch(() => undefined);
    // A copy, since some hosts redirect index.html and a browser refuses to open a redirected response.
    return fresh?.ok ? fresh : new Response(kept.body, kept);
  }
  const response = await fetch(request);
  // A full disk must not cost the visitor the part itself.
  if (response.ok && isOfEngine) await (await caches.open(cacheName)).put(request, response.clone()).catch(() => {});
  return response;
}

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("message", (event) => event.waitUntil(keep(scriptsOf(event.data)).catch(() => {})));
self.addEventListener("activate", (event) => event.waitUntil(dropOlder()));
self.addEventListener("fetch", (event) => event.request.method === "GET" && event.respondWith(answer(event.request)));
