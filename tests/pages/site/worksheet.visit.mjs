// "Break it" on a document: the worksheet, from its open slots to the Word draft.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { apparat, folder, onWebHost, visit } from "./visitor.mjs";

const rules = `# Bylaws of the Kiln Guild

## Section 1. Members

Any adult may become a member by paying the dues. The annual meeting of the members is held in May. Each member has one vote.

## Section 2. Number

The affairs of the Guild shall be managed by a Board of five to nine directors.

## Section 3. Election

The directors shall be elected by the Board. Each director shall serve for a term of three years.

## Section 4. Removal

Any director may be removed, with or without cause, by the Board.

## Section 5. Chair

The Chair shall announce each result under Section 3.

## Section 6. Amendments

These Bylaws may be amended by a majority of the Board.
`;
const marked = "<img src=x onerror=alert(1)>";

await visit(await onWebHost(), async (page, { press, settled, drop, findings, download, inspect }) => {
  const drafted = async () => {
    await page.locator(".worksheet[aria-busy=false]").waitFor();
    await settled();
  };
  const section = (name) => page.getByRole("region", { name: new RegExp(`^Section ${name} `) });
  const finish = page.getByRole("button", { name: "Finish the draft" });

  await drop("kiln.md", rules);
  await findings();
  await press("Break it");
  await drafted();
  assert.match(await page.locator(".worksheet aside").innerText(), /The \{members\} elect the \{board\}/);
  assert.match(await section(2).getByLabel("It will read").inputValue(), /has \[fill in: number of seats\] seats/);
  assert.ok(await finish.isDisabled());
  await inspect("worksheet");

  // Every slot and every strike needs the visitor's word.
  await page.getByRole("textbox", { name: "Number of seats" }).fill("seven");
  await page.getByRole("textbox", { name: /^Date/ }).fill(marked);
  for (const box of await page.getByRole("checkbox").all()) await box.check();
  await drafted();
  assert.ok(await finish.isDisabled());
  await section(2).getByRole("button", { name: "Strike" }).click();
  await section(3).getByRole("button", { name: "Strike" }).first().click();
  await section(4).getByRole("button", { name: "Keep" }).click();
  await page.getByText(/Section 4 stays, and may be a way back/).waitFor();
  await section(4).getByRole("button", { name: "Strike" }).click();

  // A clause that refers to a changed section is worked on too, and neither closing nor a reload loses anything.
  await page.getByRole("listitem").filter({ hasText: "Section 5 refers to Section 3" }).getByRole("button").click();
  await section(5).getByLabel("It will read").fill("The tellers shall announce each result.");
  await drafted();
  await page.keyboard.press("Escape");
  await page.reload();
  await press("Break it");
  await drafted();
  await section(3).scrollIntoViewIfNeeded();
  await inspect("worksheet-sections");

  await finish.click();
  const resolution = await page.locator(".resolution").innerText();
  assert.match(resolution, /^Section 2 is amended to read: “.* The Board has seven seats\.”$/m);
  assert.match(resolution, /^Section 5 is amended to read: “The tellers shall announce each result\.”$/m);
  assert.ok(resolution.includes(`first election by ${marked}.`) && !resolution.includes("fill in"));
  assert.match(await page.locator(".comparison .first").innerText(), /breaks/);
  await page.locator(".resolution").scrollIntoViewIfNeeded();
  await inspect("worksheet-finished");

  writeFileSync(join(folder, "draft.docx"), await download("Save the Word draft", null));
  assert.match(apparat("compare", "draft.docx"), /\{\+The\s+members\s+elect/);
});
