// A pupil pastes an essay, drops another, prints the result, and brings in a language model's reply.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { onWebHostWithQuickEngine, projectFile, underSharedProgram, visit } from "./visitor.mjs";

const essay = projectFile("tests/Cases/essay.txt").toString();
const sentences = projectFile("tests/Cases/essay-sentences.tsv")
  .toString()
  .match(/(?<=\t).*/g);
const long = [...sentences, ...sentences, ...sentences].join("\n\n").split(" ").slice(0, 1500).join(" ");

await visit(await onWebHostWithQuickEngine(), async (page, { press, drop, settled, inspect, printedPages }) => {
  const summary = (text) => page.locator(".essay-summary", { hasText: text }).waitFor();
  const editor = page.locator(".essay-input textarea");
  await page.evaluate(() => (location.hash = "page=explain&part=essay"));

  async function check(text) {
    await editor.fill(text);
    await press("Check this text");
    await page
      .locator(".essay-paragraph", { hasText: text.slice(0, 20) })
      .first()
      .waitFor();
  }
  await page.reload();
  await check(long);
  await settled();
  await page.reload();
  assert.equal(await editor.inputValue(), long);

  // The marks stay while an essay is corrected, and go when another takes its place.
  await editor.fill(`${long} One more sentence.`);
  assert.equal(await page.locator(".essay-marks").count(), 1);
  await editor.fill(essay);
  assert.equal(await page.locator(".essay-marks").count(), 0);
  await check("Was it luck?");
  await check(long);

  page.once("dialog", (replace) => replace.accept());
  await drop("essay.html", `<p>${essay.replaceAll("\n\n", "</p><p>")}</p><p>His cunning helped Stalin to power: &lt;img src=x&gt;</p>`);
  await summary(/^Apparat read 10 sentences.*Please check a date or number in 1 sentence/);
  await settled();
  assert.deepEqual(await page.locator(".essay-difference mark").allTextContents(), ["1925", "November 1927"]);
  assert.match(await page.locator(".essay-difference").textContent(), /same event\?"He" is taken to be Trotsky/);
  assert.match(await page.locator(".essay-steps li").first().textContent(), /^Does your argument also explain/);
  assert.equal(await page.locator(".essay-paragraph .marked:not(.Compare)").count(), 1);
  assert.match(await page.locator(".essay-note.Compare").first().textContent(), /Compare.*named no successor.*Figes/);
  assert.match(await page.locator(".essay-paragraph .marked.Unknown").textContent(), /expelled from the party in 1925/);
  assert.match(await page.locator(".essay-note.Unknown").textContent(), /taken to be Trotsky.*November 1927.*Wikipedia/);
  assert.match(await page.locator(".essay-paragraph").last().textContent(), /<img src=x>/);
  assert.match(await page.locator(".essay-causes .Asserted").allTextContents().then(String), /Stalin's own qualities/);
  assert.match(await page.locator(".essay-causes .Weighed").first().textContent(), /party machine.*10,351.*Recount.*Heller/);
  assert.match(await editor.inputValue(), /^Why did Stalin win\?\n\nWhen Lenin died/);
  await inspect("essay");

  await page.emulateMedia({ media: "print" });
  assert.ok(await page.locator(".essay-input").isHidden());
  assert.ok(await page.locator(".essay-note.Unknown").isVisible());
  assert.ok((await printedPages("essay")) <= 3);
  await page.emulateMedia({ media: "screen" });

  await page.locator(".essay-model summary").click();
  const [saved] = await Promise.all([page.waitForEvent("download"), press("Download the request")]);
  const request = readFileSync(await saved.path(), "utf8");
  const [, row] = request.match(/^(\d+)\. Trotsky and Zinoviev expelled from the party/m);
  const mark = `6|wrong|in 1925|${row}|expelled from the party\n`;
  async function reply(text) {
    await page.getByLabel("Paste its whole reply").fill(text);
    await press("Use this reply");
  }
  await reply(mark);
  assert.match(await page.locator("[role=alert]").textContent(), /cut off/);
  await inspect("essay-request");
  await reply(`${mark}step|6|${row}|Correct the year.\nstep|4|0|Say <b>why</b>.\nstep|9|0|Give an example.`);
  await summary(/^Read by a language model.*1 wrong/);
  assert.match(await page.locator(".essay-note.Contradicted").textContent(), /in 1925.*November 1927.*Wikipedia/);
  assert.match(await page.locator(".essay-steps li").nth(1).textContent(), /^“I think this mattered most”: Say <b>why<\/b>/);

  await drop("empty.txt", "");
  assert.match(await page.locator("[role=alert]").textContent(), /empty\.txt has no text/);

  // A text that is too long for the search box is checked as an essay, whole.
  await page.evaluate(() => (location.hash = "page=explain&part=record"));
  page.once("dialog", (replace) => replace.accept());
  await page.getByLabel("Search, or check a claim").fill(essay.replaceAll("\n\n", " "));
  await summary("Apparat read 9 sentences");
});

// After a failure, the same question is asked again, in both boxes.
const program = await underSharedProgram();
await visit(program, async (page, { press }) => {
  for (const [part, label, button] of [
    ["", "Put a question to the record", "Find facts"],
    ["&part=record", "Search, or check a claim", "Check"],
  ]) {
    await page.goto(`${program.address}#page=explain${part}`);
    await page.getByLabel(label).fill("When was Beria executed?");
    await page.route("**/call", (call) =>
      call.request().postData().includes("Beria") ? call.fulfill({ body: '{"problem":"It did not load."}\n' }) : call.fallback(),
    );
    await press(button);
    await page.getByText("It did not load.").waitFor();
    await page.unroute("**/call");
    await press(button);
    await page.locator(".on-record", { hasText: "23 December 1953" }).waitFor();
  }
});
