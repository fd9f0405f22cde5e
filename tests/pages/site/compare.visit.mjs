// A proposal is compared from the home page: as a resolution, and as a whole text that was opened first.
import assert from "node:assert/strict";
import { onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const current = `Rules of the Weir Rowers

1. The Club is governed by a Board of seven directors.

2. The directors are elected by the members.

3. The Board elects the President.

4. These rules may be amended by two thirds of the members present, after thirty days' written notice.

5. The Secretary keeps the minutes, the roll and the seal.
`;
const markup = "<img src=x onerror=alert(1)>";

const host = await onWebHostWithQuickEngine();
await visit(host, async (page, { press, drop, settled, download, inspect }) => {
  async function shown() {
    await page.locator(".comparison, [role=alert]").first().waitFor();
    await settled();
    return page.locator(".comparison").innerText();
  }

  await page.getByRole("link", { name: "check a proposed change" }).click();
  await page.getByText("Drop the current rules here").waitFor();
  await drop("rules.txt", current);
  await page.getByText("Drop the proposal here").waitFor();
  await inspect("compare-ask");
  await page.getByLabel("Or paste the proposal")
    .fill(`In section 2, strike "elected by the members" and insert "appointed by the President".

In section 5, strike "roll" and insert "roll,".

In section 9, strike "${markup}".`);
  await press("Compare");
  const said = await shown();
  assert.match(said, /^This proposal creates a circle: the President chooses/);
  assert.match(said, /could not place 1 instruction/);
  assert.match(
    said,
    /To adopt it[^]*“These rules may be amended by two thirds of the members present, after thirty days' written notice.”/,
  );
  assert.deepEqual(await page.locator(".redline ins:visible").allInnerTexts(), ["appointed", "President"]);
  assert.equal(await page.locator(".comparison summary").innerText(), "Minor edits (1)");
  assert.equal(await page.locator(".comparison img").count(), 0);
  assert.match(await download("Save the page to forward"), /<del>elected<\/del><ins>appointed<\/ins>/);
  await inspect("compare-page");

  await press("Start again");
  await page.getByText("Drop the current rules here").waitFor();
  await drop("new.txt", current.replace("elected by the members", "appointed by the President"));
  await page.getByLabel("Proposed").check();
  await page.getByText("Drop the current rules here").waitFor();
  await drop("rules.txt", current);
  assert.match(await shown(), /creates a circle[^]*From rules.txt \(current\) to new.txt \(proposed\)/);
});
