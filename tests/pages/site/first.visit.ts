// While a new document is reviewed, its clauses on who chooses are quoted. The review then takes their place.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { rowingClub, underSharedProgram, visit, type visitorOf } from "./visitor.mjs";

await visit(await underSharedProgram(), async (page: Page, { drop, findings, inspect, press }: ReturnType<typeof visitorOf>) => {
  const first = page.locator(".first-clauses");
  const review = Promise.withResolvers<void>();
  await page.route("**/call", async (route) => {
    if (route.request().postDataJSON().call === "check") await review.promise;
    await route.fallback();
  });

  await drop("club.md", rowingClub.replace("elect the Committee", "elect the Committee (\\<img src=x\\> aside)"));
  assert.match((await first.textContent())!, /^Who chooses the governing body\? These clauses may say\..*Committee \(<img src=x> aside/);
  assert.equal(await first.locator("img").count(), 0);
  await inspect("first-clauses");

  await press("Cancel");
  await first.waitFor({ state: "detached" });

  await drop("club.md", rowingClub);
  await first.waitFor();
  review.resolve();
  await findings();
  assert.equal(await first.count(), 0);
});
