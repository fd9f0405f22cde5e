// Times the first clauses and the whole first review of 20 pages, from a web host. DOCUMENT names a file to use instead of the made-up one.
// The digest of the review is the same on every site of one version.
// Usage: node measure-first.ts CHROMIUM APPARAT.CLI.DLL
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import type { Page } from "playwright-core";
import { twentyPages } from "./twenty-pages.mjs";
import { onWebHost, visit, type visitorOf } from "./visitor.mjs";

const own = process.env.DOCUMENT;
const [name, content] = own ? [basename(own), readFileSync(own)] : ["rules.md", twentyPages()];

/** Runs in the page. Gives the seconds until the first clauses and until the review are on it. */
const watchPage = () =>
  new Promise<{ first?: number; review: number }>((resolve) => {
    const start = performance.now();
    let first: number | undefined;
    new MutationObserver(() => {
      const seconds = (performance.now() - start) / 1000;
      if (document.querySelector(".first-clauses")) first ??= seconds;
      if (document.querySelector(".workspace")) resolve({ first, review: seconds });
    }).observe(document.body, { childList: true, subtree: true });
  });

const host = await onWebHost();
await visit(host, async (page: Page, { drop, findings }: ReturnType<typeof visitorOf>) => {
  await page.waitForLoadState("networkidle");
  const [{ first, review }] = await Promise.all([page.evaluate(watchPage), drop(name, content)]);
  await findings();
  const digest = hash("sha256", (await page.locator(".workspace").textContent())!).slice(0, 12);
  const megabytes = host.sent.reduce((sum: number, file: { bytes: number }) => sum + file.bytes, 0) / 1e6;
  console.log(`first clauses ${first?.toFixed(1) ?? "-"} s, review ${review.toFixed(1)} s, ${megabytes.toFixed(2)} MB, digest ${digest}`);
});
