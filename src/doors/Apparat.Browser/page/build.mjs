// Makes the site from the page's sources and the published engine.
// Usage: node build.mjs FRAMEWORK-FOLDER SITE-FOLDER HOST-FOLDER, where the last has replies.json and the scenarios.
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { constants, zstdCompressSync } from "node:zlib";
import { build } from "esbuild";

const [framework, out, host] = process.argv.slice(2).map((folder) => resolve(folder));
const here = fileURLToPath(new URL(".", import.meta.url));
const scriptBytes = 400_000;
// What reviewing a plain text does without. Every other file is in the part "core". engine/parts.ts says when each is loaded.
const laterParts = {
  pdf: /^UglyToad\.|^Tabula\./,
  formats:
    /^ADRaffy\.|^AngleSharp|^ExcelDataReader|^System\.(Collections\.(NonGeneric|Specialized)|ComponentModel\.(Primitives|TypeConverter)|Data|Net|Linq\.Expressions|Private\.Xml|Text\.Encoding\.CodePages)\./,
  history:
    /^ADRaffy\.|^CsvHelper\.|^scenarios\/|^Apparat\.(Game|Hall|History|Seats|Simulation|Studies|Site\.Json)\.|^System\.(Console|Threading\.Tasks\.Parallel)\./,
  explanation: /^explanation\.json$/,
};

const read = (...path) => readFileSync(resolve(here, ...path));
const hash = (contents) =>
  contents
    .reduce((sum, bytes) => sum.update(bytes), createHash("sha256"))
    .digest("hex")
    .slice(0, 12);

async function bundle(entry, options) {
  const made = await build({ entryPoints: [join(here, entry)], bundle: true, minify: true, target: "es2022", write: false, ...options });
  return made.outputFiles[0].contents;
}

// The worker with the .NET loader in it, and each binary file that the loader imports.
async function engineFiles() {
  const names = [];
  const byName = ({ path }) => {
    names.push(basename(path));
    return { contents: basename(path), loader: "text" };
  };
  const script = await bundle("workers/engine.ts", {
    alias: { dotnet: join(framework, "dotnet.js") },
    external: ["node:*", "process"],
    plugins: [{ name: "binaries", setup: (b) => b.onLoad({ filter: /\.(dll|wasm)$/ }, byName) }],
    logLevel: "error",
    define: { "import.meta.url": '"apparat:/dotnet.js"' },
  });
  return [["worker.js", script], ...names.sort().map((name) => [name, read(framework, name)])];
}

// The engine travels compressed inside plain scripts. They are all that a page opened from a folder may load,
// and every web host serves them without being set up.
function asScripts(part, files) {
  // Zstandard finds what one assembly repeats of another, which is beyond the reach of gzip.
  const params = { [constants.ZSTD_c_compressionLevel]: 19 };
  const packed = zstdCompressSync(Buffer.concat(files.map(([, bytes]) => bytes)), { params });
  const version = hash([packed]);
  return Array.from({ length: Math.ceil(packed.length / scriptBytes) }, (_, i) => [
    `apparat-engine-${part}-${version}-${i}.js`,
    `document.currentScript.base64="${packed.toString("base64", i * scriptBytes, (i + 1) * scriptBytes)}"`,
  ]);
}

const scenarios = readdirSync(join(host, "scenarios"), { recursive: true })
  .map((name) => `scenarios/${name.replaceAll("\\", "/")}`)
  // What the page needs of the saved results is in its prepared replies.
  .filter((name) => statSync(join(host, name)).isFile() && !/\.(results|cards)\.json$/.test(name));
const replies = JSON.parse(read(host, "replies.json"));
const isExplanation = ([{ call }]) => call === "explanation";
const files = [
  ...(await engineFiles()),
  ...scenarios.sort().map((name) => [name, read(host, name)]),
  ["explanation.json", Buffer.from(JSON.stringify(replies.find(isExplanation)[1].explanation))],
];
const [scripts, engine] = [[], {}];
for (const part of ["core", ...Object.keys(laterParts)]) {
  // A file that two later parts need is in both.
  const own = files.filter(([name]) => laterParts[part]?.test(name) ?? !Object.values(laterParts).some((later) => later.test(name)));
  const packed = asScripts(part, own);
  scripts.push(...packed);
  engine[part] = { scripts: packed.map(([name]) => name), files: own.map(([name, bytes]) => [name, bytes.length]) };
}
const unpacker = Buffer.from(await bundle("workers/unpack.ts")).toString();
const define = {
  ENGINE: JSON.stringify(engine),
  UNPACKER: JSON.stringify(unpacker),
  PREPARED: JSON.stringify(replies.filter((reply) => !isExplanation(reply))),
};
const bundles = [
  ["apparat.js", await bundle("main.tsx", { loader: { ".md": "text", ".yaml": "text" }, define })],
  ["apparat.css", await bundle("styles/site.css")],
];
// With its version in its address, a bundle is downloaded once for both the page and the offline copy.
const addresses = new Map(bundles.map(([name, bytes]) => [name, `${name}?${hash([bytes])}`]));
const versioned = (html) => html.toString().replace(/apparat\.(js|css)/g, (name) => addresses.get(name));
const plain = [
  ...readdirSync(join(here, "static")).map((name) => [name, versioned(read("static", name))]),
  ["apparat-licences.txt", `${read("../../../../LICENSE")}\n${read("../../../../THIRD-PARTY-NOTICES.md")}`],
];
const page = [...plain, ...bundles];
const site = {
  version: hash(page.map(([, bytes]) => bytes)),
  plain: plain.map(([name]) => name),
  versioned: [...addresses.values()],
  parts: Object.entries(engine).map(([part, { scripts }]) => [part, scripts]),
};
const offline = ["apparat-offline.js", await bundle("workers/offline.ts", { define: { SITE: JSON.stringify(site) } })];

mkdirSync(out, { recursive: true });
for (const old of readdirSync(out).filter((name) => name.startsWith("apparat"))) rmSync(join(out, old));
for (const [name, bytes] of [...page, ...scripts, offline]) writeFileSync(join(out, name), bytes);
