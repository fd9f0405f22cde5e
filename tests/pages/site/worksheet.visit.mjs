// "Break it" on a document: the worksheet, from its blanks to the Word file.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { apparat, folder, onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const rules = `# Bylaws of the Kiln Guild

## Section 1. Members

Any adult may become a member by paying the dues. The annual meeting of the members is held in May. Each member has one vote.

## Section 2. Number

The affairs of the Guild shall be managed by a Board of five to nine directors.

## Section 3. Election

The directors shall be elected by the Board. Each director shall serve for a term of three years.

## Section 4. Removal

Any director may be removed, with or without cause, by two thirds of the Board.

## Section 5. Chair

The Chair shall announce each result under Section 3.

## Section 6. Amendments

These Bylaws may be amended by a majority of the Board.
`;
const marked = "<img src=x onerror=alert(1)>";

await visit(await onWebHostWithQuickEngine(), async (page, { follow, press, settled, drop, findings, download, inspect }) => {
  const drafted = async () => {
    await page.locator(".worksheet[aria-busy=false]").waitFor();
    await settled();
  };
  const sentence = (words) => page.getByRole("group", { name: words });
  const decide = (words, decision) => sentence(words).getByRole("button", { name: decision }).click();
  const wording = page.locator(".wording");
  const reopen = async () => {
    await page.reload();
    await press("Break it");
    await drafted();
  };

  await drop("kiln.md", rules);
  await findings();
  await press("Break it");
  await drafted();
  assert.match(await wording.innerText(), /^The members elect the Board by secret ballot.* has \[fill in: number of seats\] seats/);
  assert.match(await page.getByRole("region", { name: "The sentence that it replaces" }).innerText(), /shall be elected by the Board\./);
  assert.doesNotMatch(await page.locator(".worksheet").innerText(), /[{}]/);
  assert.equal(await page.locator(".worksheet").getByRole("checkbox").count(), 0);
  await page.getByText("You have not decided on 2 of the sentences").waitFor();
  await inspect("worksheet");

  await page.getByRole("textbox", { name: "Number of seats" }).fill("seven");
  await page.getByRole("textbox", { name: "Votes needed to remove" }).fill("two thirds of the votes cast");
  await page.getByRole("textbox", { name: "Date" }).fill("31 February");
  await page.getByText("There is no such day as 31 February.").waitFor();
  assert.ok(await page.getByRole("button", { name: "Finish the worksheet" }).isDisabled());
  await page.getByRole("textbox", { name: "Date" }).fill(marked);
  await decide("Any director may be removed", "Strike");
  await decide("The affairs of the Guild", "Reword");
  await sentence("The affairs of the Guild").getByLabel("It will read").fill("The Board manages the Guild.");
  assert.equal(await sentence("The Chair shall announce").isVisible(), false);
  await page.getByText("Look for a sentence that Apparat has missed").click();
  assert.match(await sentence("The Chair shall announce").innerText(), /It refers to Section 3/);
  await drafted();

  // Neither closing nor a reload loses anything.
  await page.keyboard.press("Escape");
  await reopen();
  assert.equal(await page.getByText("You have not decided").count(), 0);
  await sentence("Any director may be removed").scrollIntoViewIfNeeded();
  await inspect("worksheet-sentences");

  await page.getByText("Look for a sentence that Apparat has missed").click();
  await press("Finish the worksheet");
  const resolution = await page.locator(".resolution").innerText();
  assert.match(resolution, /^In Section 3, strike “The directors shall be elected by the Board\.” and insert “.* has seven seats\./m);
  assert.match(resolution, /may remove any director by two thirds of the votes cast\./);
  assert.match(resolution, /^In Section 2, strike “The affairs .*” and insert “The Board manages the Guild\.”$/m);
  assert.match(resolution, /^In Section 4, strike “Any director may be removed, [^“]*”$/m);
  assert.ok(resolution.includes(`first election by ${marked}.`) && !resolution.includes("fill in"));
  await page.locator(".resolution").scrollIntoViewIfNeeded();
  await inspect("worksheet-finished");

  writeFileSync(join(folder, "draft.docx"), await download("Save the Word file", null));
  assert.match(apparat("compare", "draft.docx"), /\{\+The\s+members\s+elect/);

  // A finished wording changes only when the visitor takes another.
  await decide("Each director shall serve", "Strike");
  await page.getByRole("region", { name: "Another draft" }).getByText("Each director serves for three years").waitFor();
  assert.doesNotMatch(await wording.innerText(), /serves for/);
  await inspect("worksheet-another-draft");
  await press("Take this draft instead");
  await wording.getByText("Each director serves for three years").waitFor();
  await drafted();

  // Version 0.8 kept the worksheet in the tab, with the text of a whole section under the id of its first sentence.
  await page.keyboard.press("Escape");
  const { "drafts.json": drafts, ...others } = unzipSync(await download("Save a copy", null));
  const [[name, { rewordings }]] = Object.entries(JSON.parse(strFromU8(drafts)));
  await press("Clear all my work");
  await Promise.all([page.waitForEvent("load"), press("Clear everything")]);
  await drop("copy.zip", zipSync(others));
  await follow("Weak points");
  await findings();
  const earlier = { cure: "", slots: { seats: "nine" }, strikes: {}, texts: { [Object.keys(rewordings)[0]]: "It rules." }, added: [] };
  await page.evaluate(([key, text]) => sessionStorage.setItem(key, text), [`apparat-draft:${name}`, JSON.stringify(earlier)]);
  await reopen();
  assert.match(await wording.innerText(), /has nine seats/);
  assert.equal(await sentence("The affairs of the Guild").getByLabel("It will read").inputValue(), "It rules.");
  assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage)), []);

  // Neither another cure nor a new version loses what was typed.
  for (const cure of [/^Term limits/, /^Members elect/]) {
    await page.getByText("Choose another").click();
    await page.getByRole("button", { name: cure }).click();
    await drafted();
    await page.keyboard.press("Escape");
    await reopen();
  }
  assert.match(await wording.innerText(), /has nine seats/);
  await decide("Any director may be removed", "Strike");
  await drafted();
  for (const [name, text] of [
    ["kiln-2028.md", rules.replace("two thirds", "three quarters")],
    ["kiln-2029.md", rules.replaceAll("shall", "must").replace("May", "June").replace("two thirds", "four fifths")],
  ]) {
    await page.keyboard.press("Escape");
    await follow("Overview");
    await drop(name, text);
    await press("Yes, a new version");
    await findings();
    await press("Break it");
    await drafted();
    assert.match(await wording.innerText(), /has nine seats/);
    const lapsed = await page.getByRole("region", { name: "Decisions that no longer fit" }).innerText();
    assert.match(lapsed, /Strike “Any director may be removed, .* two thirds/);
    if (name === "kiln-2029.md") assert.match(lapsed, /Reword “The affairs .*” as “It rules\.”/);
    else assert.equal(await sentence("The affairs of the Guild").getByLabel("It will read").inputValue(), "It rules.");
  }
  await inspect("worksheet-new-version");

  // Version 0.10 kept the decisions without the words of their sentences.
  await page.keyboard.press("Escape");
  await press("Clear all my work");
  await Promise.all([page.waitForEvent("load"), press("Clear everything")]);
  const withoutWords = { [name]: { ...earlier, texts: {}, rewordings } };
  await drop("copy.zip", zipSync({ ...others, "drafts.json": strToU8(JSON.stringify(withoutWords)) }));
  await page.getByText("Drop more files").waitFor();
  await drop("kiln-2030.md", rules.replace("May", "June"));
  await press("Yes, a new version");
  await findings();
  await press("Break it");
  await drafted();
  assert.equal(await sentence("The affairs of the Guild").getByLabel("It will read").inputValue(), "The Board manages the Guild.");
});
