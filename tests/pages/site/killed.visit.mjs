// The browser is killed in mid-meeting. Reopened, in an empty profile and in the terminal, the meeting gives the same minutes.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { apparat, folder, onWebHostWithQuickEngine, projectFile, visit, visitUntilKilled } from "./visitor.mjs";

const host = await onWebHostWithQuickEngine();
const textOf = (word) => strFromU8(unzipSync(word)["word/document.xml"]);
let copy, minutes;

async function savedMinutes(page, { press, download }) {
  await page.getByRole("link", { name: "Meetings" }).click();
  await press(/^Minutes$/);
  return textOf(await download("Save the minutes for Word", null));
}

await visitUntilKilled(host, async (page, { follow, drop, press, settled }) => {
  async function fill(fields) {
    for (const [label, value] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(`${value}`);
  }
  await follow("hold a meeting");
  await page.getByRole("heading", { name: "A meeting" }).waitFor();
  await drop("rules.md", projectFile("tests/Cases/meeting/rules.md"));
  await fill({ "Day of the meeting": "2027-04-20", Place: "Café Zoë" });
  await page.getByLabel("New items").fill("Amend rule 2\nElect a Treasurer: Ada, Bo\nBuy a mower");
  await press("Add to the agenda");
  await press("Take the votes");
  await fill({ "Members who may vote": 60, "People in the room": 30, For: 20, Against: 10, "Moved by": "Ada" });
  await page.getByText("Two thirds of 30 present is 20").waitFor();

  // Two thirds of 31 would be 21.
  await page.getByLabel("One more has come").click();
  await press("Record this result");
  await fill({ Ada: 17, Bo: 14 });
  await page.getByText("You have 17 for Ada and 14 for Bo").waitFor();
  await settled();
});

await visitUntilKilled(host, async (page, visitor) => {
  await visitor.follow("Your organisation");
  await page.getByText("20 April 2027: 1 of 3 items recorded").waitFor();
  copy = await visitor.download("Save a copy", null);
  minutes = await savedMinutes(page, visitor);
  assert.match(minutes, /Café Zoë.*30 of 60.*Moved by Ada.*The votes were 20 for[^<]*Result: _.*31 of 60.*Ada 17.*No result/);
});

await visit(host, async (page, visitor) => {
  await visitor.drop("copy.zip", copy);
  assert.equal(await savedMinutes(page, visitor), minutes);
});

for (const [name, bytes] of Object.entries(unzipSync(copy))) writeFileSync(join(folder, name), bytes);
apparat("meeting", "rules.md", "--minutes", "minutes.docx");
assert.equal(textOf(readFileSync(join(folder, "minutes.docx"))), minutes);
