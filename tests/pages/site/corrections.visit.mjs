// A secretary corrects herself: a name, amended by-laws, the head count, the list at the door and the candidates.
import assert from "node:assert/strict";
import { projectFile, underSharedProgram, visit } from "./visitor.mjs";

const rules = projectFile("tests/Cases/meeting/rules.md").toString();
const listOf = (...rows) => ["Name,Present,Guest", ...rows].join("\n");

await visit(await underSharedProgram(), async (page, { confirmRule, press, drop, follow, settled, findings, download, inspect }) => {
  const field = (label) => page.getByLabel(label, { exact: true });
  const shows = (text) => page.getByText(text).first().waitFor();
  const calm = () => page.locator(".meeting > [aria-busy=false]").waitFor().then(settled);

  async function fill(fields) {
    for (const [label, value] of Object.entries(fields)) await field(label).fill(`${value}`);
    await calm();
  }

  async function minutes() {
    await calm();
    return page.locator(".meeting-paper").textContent();
  }

  await drop("rules.md", rules);
  await findings();
  await press("Rename");
  await page.getByLabel("Its name").fill("Tarn Valley Anglers");
  await inspect("rename");
  await press("Use this name");
  await page.locator(".title-bar h2", { hasText: "Tarn Valley Anglers" }).waitFor();
  await settled();
  await inspect("renamed");

  // An amended file is asked about on every page, and takes the answers along.
  const address = page.url();
  await drop("rules-2028.md", `${rules}\n\nThe colours of the society are green.\n`);
  await page.getByRole("dialog", { name: "Is this a new version?" }).waitFor();
  await inspect("new-version");
  await press("Yes, a new version");
  await page.locator(".title-bar", { hasText: /Tarn Valley Anglers.*rules-2028\.md/ }).waitFor();
  assert.equal(page.url(), address);
  await press("Download");
  assert.match(await download("Report for a meeting"), /Tarn Valley Anglers/);
  await press("Close");

  await follow("Meeting");
  await page.getByLabel("New items").fill("Buy a mower\nElect a Chair: Ann, Bob, Cy");
  await press("Add to the agenda");
  await press("Take the votes");
  await fill({ "Members who may vote": 60, "People in the room": 17, Proxies: 50, For: 5, Against: 2 });
  await fill({ Proxies: 0 });
  for (const id of ["quorum", "ordinary"]) await confirmRule(id);
  assert.match(await minutes(), /17 of 60 members\./);
  await fill({ "People in the room": 7 });
  await shows("Quorum: no");
  assert.match(await minutes(), /7 of 60 members\./);
  assert.doesNotMatch(await minutes(), /17 of|carried/);

  // A recorded vote follows only if it is a correction.
  await fill({ "People in the room": 33 });
  await press("Record this result");
  await page.locator(".recorded").waitFor();
  await fill({ "People in the room": 32 });
  await shows("Is that a correction of item 1, or did people come and go?");
  await inspect("head-count");
  await press("It is a correction");
  await page.getByText("Is that a correction").waitFor({ state: "hidden" });
  assert.match(await minutes(), /32 of 60 members\./);

  await fill({ Ann: 15, Bob: 9, Cy: 6 });
  await page.getByText("Who stands, and for how many places").click();
  const totals = () =>
    page
      .locator(".at-hand .of-number")
      .filter({ has: field("Bob") })
      .evaluate((all) => [...all.querySelectorAll("label")].map((one) => `${one.textContent}=${one.control.value}`).join());
  const candidates = page.getByLabel("Candidates, one a line");
  for (const [names, expected] of [
    ["Bob\nCy\nDee", "Bob=9,Cy=6,Dee="],
    ["Bob\nCy Fox\nDee", "Bob=9,Cy Fox=6,Dee="],
    ["Bob\nEd\nDee", "Bob=9,Ed=,Dee="],
  ]) {
    await candidates.fill(names);
    await candidates.blur();
    await calm();
    assert.equal(await totals(), expected);
  }

  // A list that is dropped on the meeting, and another that is dropped on the overview.
  await follow("Start another meeting");
  await page.getByLabel("New items").waitFor();
  await drop("door.csv", listOf("Ann Lee,yes,", "Cy Fox,apologies,", "Di Orr,no,", "Ed Poe,yes,yes"));
  await shows("2 present");
  assert.match(await minutes(), /Ann Lee.*Guests: Ed Poe.*Apologies: Cy Fox/);
  await follow("Overview");
  await shows("Drop more files");
  await inspect("overview-renamed");
  await drop("door-2.csv", listOf("Ann Lee,yes,", "Cy Fox,yes,", "Di Orr,yes,"));
  await shows("3 present");
  assert.match(await minutes(), /Cy Fox/);
  assert.doesNotMatch(await minutes(), /Guests|Apologies/);

  // A typed number stays, unless the visitor takes the list's.
  await fill({ "Members who may vote": 200 });
  await drop("door-3.csv", listOf("Ann Lee,yes,", "Cy Fox,yes,"));
  await shows("2 present");
  assert.match(await minutes(), /Present: 2 of 200 members/);
  for (const [choice, members] of [
    ["Keep mine", 200],
    ["Take the list's", 2],
  ]) {
    await drop("roll.csv", listOf("Ann Lee,yes,", "Cy Fox,no,"));
    await shows('For "members" you typed 200, and the list gives 2.');
    await page.getByRole("button", { name: choice }).click();
    await shows("1 present");
    await calm();
    assert.match(await minutes(), new RegExp(`Present: 1 of ${members} members`));
  }
});
