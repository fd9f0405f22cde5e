// Everything that the page offers, from a web host: read, correct, show, fix, undo, compare, come back offline, clear.
import assert from "node:assert/strict";
import { onWebHostWithQuickEngine, rowingClub, visit } from "./visitor.mjs";

const host = await onWebHostWithQuickEngine();
await visit(host, async (page, { follow, fromOverview, press, settled, drop, findings, settleAll, download, inspect }) => {
  await follow("Could it happen to us?");
  await inspect("start");
  await page.evaluate(() => navigator.serviceWorker.ready);
  assert.ok(host.sent.filter((file) => !file.path.includes("engine")).reduce((sum, file) => sum + file.bytes, 0) < 300_000);
  const laterRequests = [];
  page.on("request", (request) => laterRequests.push(request.url()));

  await page.getByLabel("Or paste the text").fill(rowingClub);
  await press("Check this text");
  await settleAll();
  const original = await findings();
  assert.ok(original.length >= 2);
  await inspect("findings");

  // The story, by keyboard.
  await page.locator(".afterword > summary").click();
  await page.getByRole("button", { name: "Show me" }).first().press("Enter");
  const steps = Number((await page.getByText(/^Step 1 of/).textContent()).split(" ").at(-1));
  for (let step = 1; step < steps; step++) await page.keyboard.press("Enter");
  assert.equal(await page.locator(".steps li").count(), steps);
  await page.keyboard.press("Escape");
  assert.equal(await page.locator("article :focus").textContent(), "Show me");
  await page.keyboard.press("Enter");
  await inspect("story");
  await page.keyboard.press("Escape");

  // The motion and what it does.
  await press("Fix it");
  const wording = (await page.locator(".motion").textContent()).split(" be amended")[0];
  await inspect("motion");
  assert.ok((await download("Download the motion")).includes(wording));
  await press("Try it on my rules");
  const amended = await findings();
  assert.ok(!amended.includes(original[0]));
  assert.match(await page.locator("h1").textContent(), /^If your motions pass: /);
  await inspect("tried");
  await press("Undo");
  assert.deepEqual(await findings(), original);
  await press("Redo");
  assert.deepEqual(await findings(), amended);
  await page.keyboard.press("Control+z");
  assert.deepEqual(await findings(), original);

  // A reading is chosen.
  await page.getByText("See how each sentence").click();
  await press("Not understood");
  const open = await page.locator(".sentence.Open").count();
  await page.locator(".sentence.Open").first().click();
  await inspect("reading");
  await page.locator(".reading .offer").first().click();
  await settled();
  assert.equal(await page.locator(".sentence.Open").count(), open - 1);

  // The real size, and the law.
  await page.getByText("Your law and your numbers").click();
  await page.getByLabel("how many?").fill("640");
  await page.keyboard.press("Enter");
  await page.getByLabel("Which law").selectOption("england-guarantee");
  await settled();
  assert.match(await page.locator(".afterword").textContent(), /Companies Act|limited by guarantee/);
  assert.match(await fromOverview("Scenario"), /count: +640/);

  assert.match(await page.locator(".added-by-law").textContent(), /303/);

  // Another version.
  await press("Compare");
  await drop(
    "new.md",
    rowingClub.replace("The Committee may expel a member by a majority", "The members may expel a member by a two-thirds"),
  );
  assert.match(await page.locator(".redline ins").last().textContent(), /two-thirds/);
  assert.doesNotMatch(await page.locator(".comparison").textContent(), /gain the power/);
  assert.ok(await page.locator("dialog .badge.Gone").count());
  await inspect("compare");
  await press("Carry on with this version");
  const last = await findings();
  assert.deepEqual(
    laterRequests.filter((url) => !/^blob:|\/apparat\.svg$|\/club\/apparat-engine-history-[\da-f-]+\.js$/.test(url)),
    [],
  );

  // Back without a network, at the same place.
  await press("Show me");
  const shown = await page.locator("dialog h2").textContent();
  assert.ok(last.includes(shown));
  host.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  await page.reload();
  assert.deepEqual(await findings(), last);
  assert.equal(await page.locator("dialog h2").textContent(), shown);
  await press("Close");
  assert.equal(await page.getByLabel("how many?").inputValue(), "640");
  assert.match(await page.locator(".reading").textContent(), /your choice/);

  const link = page.url();
  await press("Clear all my work");
  await Promise.all([page.waitForEvent("load"), press("Clear everything")]);
  await page.goto(link);
  assert.match(await page.getByRole("alert").textContent(), /not in this browser/);
});
