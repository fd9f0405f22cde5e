// From a PDF with a closed slate to its ring, on a phone and by keyboard.
import assert from "node:assert/strict";
import { onWebHostWithQuickEngine, projectFile, visit } from "./visitor.mjs";

await visit(await onWebHostWithQuickEngine(), async (page, { drop, settled, inspect }) => {
  const focused = page.locator(":focus");
  const question = (name) => page.getByRole("group", { name });

  async function verdict(hasText) {
    await page.locator("h1", { hasText }).waitFor();
    await settled();
  }

  async function tabTo(words) {
    for (let stops = 0; !words.test(await focused.textContent()); stops++) {
      assert.ok(stops < 80, `The keyboard does not reach ${words}.`);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  }

  const printer = await page.context().newPage();
  const paragraphs = projectFile("tests/Cases/chains/ramblers.md").toString().split("\n\n");
  await printer.setContent(
    paragraphs.map((text) => (text.startsWith("#") ? `<h3>${text.replace(/#+ /, "")}</h3>` : `<p>${text}</p>`)).join(""),
  );
  const pdf = await printer.pdf();
  await printer.close();

  await drop("ramblers.pdf", pdf);
  await verdict(/^Is this right\?.*That would be a circle/);
  await inspect("clauses");
  await page.setViewportSize({ width: 360, height: 740 });

  // The ring has its likely arrows, and one question is asked within two screens. All else is folded away.
  assert.match(await page.locator(".rings").innerText(), /President\s+Nominating\s+Committee/);
  assert.doesNotMatch(await page.locator(".rings").innerText(), /Who\?/);
  assert.equal(await page.locator(".clauses-to-check .card").count(), 1);
  const bottom = await page.locator(".answers .primary").evaluate((yes) => yes.getBoundingClientRect().bottom + scrollY);
  assert.ok(bottom <= 2 * 740, `${bottom}`);
  assert.equal(await page.locator(".panes").isVisible(), false);

  // After each answer, the focus is on the next question.
  await tabTo(/^Yes$/);
  await page.locator("h2:focus", { hasText: "Who may stand" }).waitFor();
  assert.match(await question("Who may stand").innerText(), /only the persons named on that slate/);
  await tabTo(/^No$/);
  await tabTo(/^Only people/);
  assert.equal(await focused.inputValue(), "Nominating Committee");
  await page.keyboard.press("Enter");
  await page.locator("h2:focus", { hasText: "Who chooses the Nominating Committee?" }).waitFor();
  await tabTo(/^Yes$/);
  await page.locator("h2:focus", { hasText: "Who chooses the President?" }).waitFor();
  await tabTo(/^Yes$/);
  await verdict(/^There is a circle: the President/);
  assert.equal(await page.locator("h1:focus").count(), 1);
  assert.equal(await page.locator(".clauses-to-check").count(), 0);

  for (const name of ["Who chooses the President?", "Who chooses the Nominating Committee?", "Who may stand", "Who chooses the Board"]) {
    await page.keyboard.press("Control+z");
    await question(name).waitFor();
    await settled();
  }
  await verdict(/^Is this right/);

  // A skipped question comes last.
  for (const next of ["Who may stand", "Who chooses the Nominating Committee?", "Who chooses the President?", "Who chooses the Board"]) {
    await tabTo(/^Skip this question$/);
    await page.locator("h2:focus", { hasText: next }).waitFor();
  }

  // A table of seats, with a sentence that the visitor picks.
  await question("Who chooses the Board").locator("summary").press("Enter");
  await question("Who chooses the Board")
    .getByRole("radio", { name: /nine directors/ })
    .press("Space");
  await question("Who chooses the Board").getByRole("button", { name: "No", exact: true }).press("Enter");
  await tabTo(/^Several/);
  for (const text of ["Mayor", "6", "Members", "3"]) {
    await page.keyboard.type(text);
    await page.keyboard.press("Tab");
  }
  await inspect("clauses-seats");
  await page.locator(".clauses-to-check").getByRole("button", { name: "Save" }).press("Enter");
  await verdict(/^The Mayor chooses six of the nine/);
  assert.match(await page.locator(".chain-links").innerText(), /consisting of nine directors/);
});
