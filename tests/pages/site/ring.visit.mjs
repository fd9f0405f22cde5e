// From pasted rules to the verdict and its ring. Arrows are changed, deleted and added by keyboard, and the terminal agrees.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { apparat, folder, onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const rules = "The chair appoints the board. The board elects the chair.";
const circle = "There is a circle: the Chair chooses the people who choose the Chair.";
const marked = "<b>A&B</b>";

await visit(await onWebHostWithQuickEngine(), async (page, { follow, press, settled, download, inspect, printedPages }) => {
  const arrow = (name) => page.locator(".ring").getByRole("button", { name });
  const focused = page.locator(":focus");

  async function verdict(hasText) {
    await page.locator("h1", { hasText }).waitFor();
    await settled();
    return page.locator("h1").textContent();
  }

  /** Types over the field that has the focus and those after it, and sends the form. */
  async function fillIn(...fields) {
    await page.locator("form input:focus").press("ControlOrMeta+a");
    for (const text of fields) {
      await page.keyboard.type(text);
      await page.keyboard.press(text === fields.at(-1) ? "Enter" : "Tab");
    }
  }

  await inspect("home");
  await page.getByLabel("Two sentences are enough").fill(rules);
  await press("Look for a circle");
  await verdict(circle);
  assert.ok((await page.locator("main").innerText()).startsWith(circle));
  assert.ok((await page.locator(".ring").boundingBox()).height > 300);
  assert.match(await page.locator(".chain-links").textContent(), /“The chair appoints the board\.”.*“The board elects the chair\.”/);
  await inspect("ring");
  assert.ok((await printedPages("ring")) <= 2);

  // The first stop after the text is an arrow. Escape leads back to it.
  await page.locator(".sketch-text button").last().press("Tab");
  await page.keyboard.press("Enter");
  assert.match(await page.locator(".chain form blockquote").textContent(), /The chair appoints the board/);
  await inspect("ring-arrow");
  await page.keyboard.press("Escape");
  assert.equal(await focused.getAttribute("aria-label"), "Chair appoints Board");

  await page.keyboard.press("Space");
  await fillIn("Members");
  await verdict("the members elect the Board");
  assert.match(await page.locator(".chain .on-screen[role=status]").textContent(), /^Now: .*the members elect the Board/);
  assert.equal(await focused.textContent(), "Add an arrow");
  await inspect("ring-members");
  await page.keyboard.press("Control+z");
  await verdict(circle);

  // A deleted arrow leaves one question, which a plain sentence answers.
  await arrow("Board elects Chair").locator("text").click();
  await press("Delete this arrow");
  await verdict("Who chooses the Chair?");
  await inspect("ring-open");
  await page.locator(".open-link input").focus();
  await fillIn("The Council elects the Chair");
  await verdict("Who chooses the Council?");

  await page.getByRole("button", { name: "Add an arrow" }).press("Enter");
  await fillIn(marked, "elects", "Council");
  await verdict(marked);
  await page.locator(".clauses-to-check").getByRole("button", { name: "Nobody under these rules" }).press("Enter");
  const last = await verdict(`${marked} chooses the Board`);
  assert.equal(await focused.textContent(), last);
  await inspect("ring-row");

  await page.reload();
  await verdict(last);
  const textsIn = (svg) =>
    [...new DOMParser().parseFromString(svg, "image/svg+xml").querySelectorAll("title, text")].map((e) => e.textContent);
  const [title, ...texts] = await page.evaluate(textsIn, await download("Save the picture"));
  assert.equal(title, last);
  assert.ok(texts.includes(marked));

  await press("Download");
  writeFileSync(join(folder, "rules.txt"), rules);
  writeFileSync(join(folder, "rules.answers.yaml"), await download("Your answers"));
  assert.match(await download("Report for a meeting"), /<h1>[^<]*&lt;b&gt;A&amp;B[^<]*<\/h1>\s*<div class="ring">/);
  await press("Close");
  assert.ok(apparat("lint", "rules.txt").replaceAll(/\s+/g, " ").includes(last));

  await follow("Overview");
  await page.locator(".start h1", { hasText: last }).waitFor();
  await inspect("ring-overview");

  // The chain starts from whichever body governs.
  await page.getByLabel("Or paste the text").fill("The members elect the board. The Senate chooses its own successors.");
  await press("Check this text");
  await press("No, another organisation");
  await page.getByRole("button", { name: "Change the governing body" }).press("Enter");
  await fillIn("Senate");
  await verdict("The Senate chooses its own successors");

  await follow("Apparat");
  await follow("See an example");
  await verdict("There is a circle");
  await inspect("ring-example");
  await follow("Play the game on these rules");
  await page.locator(".chairs button").first().click();
  await page.locator(".panel h2").waitFor();
});
