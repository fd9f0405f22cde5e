// Bundles the moving picture for saved pages. The result is committed, so that the command line builds without Node.js.
// Usage: node saved-page.mjs [--check]
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const file = new URL("../../../simulation/Apparat.Runs/Pictures/watch.js", import.meta.url);
const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL("watch/saved.tsx", import.meta.url))],
  bundle: true,
  minify: true,
  target: "es2022",
  write: false,
  banner: {
    js: "// Apparat's moving picture, bundled from page/watch. It includes Preact: MIT licence, copyright 2015-present Jason Miller.",
  },
});
const script = outputFiles[0].text;

if (!process.argv.includes("--check")) writeFileSync(file, script);
else if (readFileSync(file, "utf8") !== script) throw new Error('watch.js is out of date. To renew it, run "npm run saved-page".');
