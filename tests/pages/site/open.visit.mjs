// The three examples on a phone-sized page under "apparat open", which does the work itself.
import assert from "node:assert/strict";
import { underApparatOpen, visit } from "./visitor.mjs";

await visit(await underApparatOpen(), async (page, { press, findings, download }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const example of ["A rowing club", "The friends of a museum", "A housing co-operative"]) {
    await page.getByRole("link", { name: example }).click();

    assert.ok((await findings()).length >= 2, example);
    assert.equal(await page.locator(".rules > div [data-certainty]:not([data-certainty=confirmed])").count(), 0, example);
    assert.ok(await page.locator(".finding").first().locator(".map").isVisible(), example);
    await page.getByText("Fix it").nth(1).click();
    assert.match(await download("Download the motion"), /not legal advice/);
    await press("Close");

    await page.locator(".finding blockquote button").first().click();
    await page.locator(".reading").waitFor();
    assert.ok(await page.locator(".findings").isHidden());
    await press("Back");
    await page.locator(".finding blockquote button:focus").waitFor();
    await page.goBack();
  }
  assert.deepEqual(page.workers(), []);
});
