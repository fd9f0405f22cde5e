// Packs files of weights again, about 7% smaller than .NET can. Their contents stay the same.
// Usage: node repack.mjs FILE.gz...
import { readFileSync, writeFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { gzip } from "libdeflate";

const highestLevel = 12;
for (const file of process.argv.slice(2)) writeFileSync(file, gzip(gunzipSync(readFileSync(file)), highestLevel));
