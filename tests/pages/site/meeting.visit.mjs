// A secretary's meeting: deadlines, a list at the door, a corrected rule and a count.
import assert from "node:assert/strict";
import { rowingClub, underApparatOpen, visit } from "./visitor.mjs";

await visit(await underApparatOpen(), async (page, { press, drop, settled, download, inspect }) => {
  const shows = (text) => page.locator(".meeting-result, .minutes", { hasText: text }).first().waitFor();
  const fill = (label, value) => page.getByLabel(label, { exact: true }).fill(value);
  await page.getByRole("link", { name: "Meeting", exact: true }).click();
  await page.getByRole("heading", { name: "A meeting" }).waitFor();
  await drop("club.md", rowingClub);

  await fill("Day of the meeting", "2027-04-20");
  await shows("By 5 April 2027");
  assert.match(await download("Save for my calendar"), /DTSTART;VALUE=DATE:20270405\r\n/);
  await inspect("meeting-before");

  await press("At the door");
  const rows = Array.from({ length: 40 }, (_, at) => `<b>Rower ${at};${at < 18 ? "x" : ""};`);
  const buffer = Buffer.from(["Name;Present;Guest", ...rows, "Visitor;x;yes"].join("\r\n"));
  await page.locator("input[type=file]").setInputFiles({ name: "members.csv", mimeType: "text/csv", buffer });
  await shows(/There is a quorum.*you have 18/);
  assert.match(await download("Save the chair's sheet"), /Change the rules.*not confirmed.*<b>10</);
  await inspect("meeting-door");

  await press("The count");
  await page.getByLabel("What is decided").selectOption("amend");
  await fill("The motion", "<i>Raise the fee");
  await fill("For", "9");
  await fill("Against", "5");
  await shows("Lost. It takes 10 votes");
  await press("Correct it");
  await fill("The rule", "a majority of the votes cast");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await shows("The motion “<i>Raise the fee” was carried");
  await settled();
  assert.equal(await page.locator("[data-rule=amend] .badge").textContent(), "confirmed");
  await inspect("meeting-count");
});
