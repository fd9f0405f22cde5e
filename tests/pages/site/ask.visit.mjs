// Questions in words and as forms.
import assert from "node:assert/strict";
import { onWebHostWithQuickEngine, rowingClub, visit } from "./visitor.mjs";

await visit(await onWebHostWithQuickEngine(), async (page, { press, drop, findings, inspect }) => {
  const answer = page.locator(".ask .answer");
  await drop("club.md", rowingClub);
  await findings();

  await page.getByLabel("Your question").fill("An amendment got 9 for, 5 against and 4 abstentions. Did it pass?");
  await page.keyboard.press("Enter");
  assert.match(await answer.textContent(), /^What your rules say.*not confirmed.*Clause 7\.1.*of 18 who voted or abstained is 10/);
  await inspect("ask-words");

  await press("How do we…?");
  await page.getByLabel("What for").selectOption("amend");
  await page.getByLabel("Present", { exact: true }).fill("18");
  await page.getByLabel("Day of the meeting").fill("2027-03-15");
  await press("Work it out");
  assert.match(await answer.textContent(), /How is this decided\?.*Clause 7\.1.*of 18 present is 10.*15 March 2027 is 1 March 2027/);
  await inspect("ask-form");
});
