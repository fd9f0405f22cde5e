// A part that was not read is named above the findings, and no gap is stated.
import assert from "node:assert/strict";
import { onStick, projectFile, visit } from "./visitor.mjs";

await visit(onStick(), async (page, { drop, findings, inspect }) => {
  // Without its election, too little of it is understood.
  const text = projectFile("tests/Apparat.Tests.System/Released/files/in-part.tex").toString();
  await drop(
    "in-part.tex",
    text.replace("The members shall elect the Board", "The Board shall meet monthly, and the Secretary shall keep the minutes"),
  );

  assert.deepEqual(await findings(), []);
  const alerts = (await page.locator(".chain .notice.problem").allTextContents()).join(" ");
  assert.equal(await page.locator("h1").textContent(), "Who chooses the Board?");
  assert.match(await page.locator(".findings .summary").textContent(), /too few rules here/);
  assert.match(alerts, /"meetings", which was not read.*only asks about gaps/);
  await inspect("unread");
});
