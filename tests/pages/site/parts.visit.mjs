// The engine comes in parts. A first visit downloads what it needs, and after a second one all of it works offline.
import assert from "node:assert/strict";
import { onWebHost, projectFile, rowingClub, visit } from "./visitor.mjs";

const host = await onWebHost();
const parts = ({ sent } = host) => [...new Set(sent.flatMap(({ path }) => /engine-([a-z]+)/.exec(path)?.[1] ?? []))].sort();
await visit(host, async (page, { drop, rules, press, kept }) => {
  // Somebody who only reads the home page downloads no engine.
  await page.waitForLoadState("networkidle");
  const beforeUse = host.sent.reduce((sum, file) => sum + file.bytes, 0);
  console.log(`  the home page before any action: ${(beforeUse / 1e6).toFixed(3)} MB`);
  assert.deepEqual([parts(), beforeUse <= 500_000], [[], true]);

  await drop("club.md", rowingClub);
  const plain = await rules();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.deepEqual(parts(), ["core"]);
  const bytes = host.sent.reduce((sum, file) => sum + file.bytes, 0);
  console.log(`  a first visit with a Markdown file: ${(bytes / 1e6).toFixed(3)} MB`);
  // The site of a release is partly compiled, and may be larger.
  assert.ok(bytes <= 1e6 * Number(process.env.MOST_MEGABYTES ?? 8));

  // Its name does not show that this file needs the reader of HTML.
  const address = page.url();
  await drop("tagged.md", `${rowingClub}\n\n<div><del>The quorum at a general meeting is 2 members.</del></div>\n`);
  await press("No, another organisation");
  await page.waitForURL((url) => url.href !== address);
  assert.deepEqual(await rules(), plain);
  assert.deepEqual(parts(), ["core", "formats"]);

  await page.reload();
  await kept("apparat-engine");
  await host.stop();
  await page.context().setOffline(true);
  await page.goto(host.address);
  await page.getByRole("link", { name: "count seats" }).click();
  await page.getByRole("link", { name: "Recount votes" }).click();
  await press("See an example");
  await page.locator(".verdict", { hasText: "appointed by Howard" }).waitFor();
});

// A part that is missing makes the engine start again, and read the record twice.
const school = await onWebHost();
await visit(school, async (page, { press }) => {
  await page.evaluate(() => (location.hash = "page=explain&part=essay"));
  await page.locator(".essay-input textarea").fill(projectFile("tests/Cases/essay.txt").toString());
  await press("Check this text");
  await page.locator(".essay-summary").waitFor();
  assert.deepEqual(parts(school), ["core", "explanation", "history"]);
});

// A letter with its accent as a second character needs the tables of Unicode, which are not in the core.
await visit(await onWebHost(), async (page, { drop }) => {
  await drop("accents.md", rowingClub.replace("Alder", "Ale\u0301der"));
  await page.locator(".title-bar", { hasText: "Al\u00e9der" }).waitFor();
});
