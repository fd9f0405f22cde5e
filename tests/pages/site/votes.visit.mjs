// A journalist drops a workbook of votes, explains its codes, says who appointed whom, and opens the example.
import assert from "node:assert/strict";
import { onWebHostWithQuickEngine, projectFile, visit } from "./visitor.mjs";

await visit(await onWebHostWithQuickEngine(), async (page, { press, drop, settled, inspect, download }) => {
  const verdict = (text) => page.locator(".verdict", { hasText: text }).waitFor();
  await page.getByRole("link", { name: "count seats" }).click();
  await page.getByRole("link", { name: "Recount votes" }).click();

  await press("See an example");
  await verdict("members appointed by Howard decided 167 of 1,299 votes");
  const credited = /High Court of Australia[^]*167 of 1,299[^]*CC BY 4\.0/;
  for (const text of [await page.locator("main").innerText(), await download("Save the answer"), await download("Chart as SVG")])
    assert.match(text, credited);
  assert.match(await download("Chart as PNG"), /^.PNG/);
  assert.match(await page.locator(".verdict").textContent(), /in which they sat\.$/);
  const shown = () => page.locator("main").innerText();
  assert.match(await shown(), /John Howard, prime minister[^]*You can change that[^]*Open a row/);
  assert.doesNotMatch(await shown(), /--[a-z]|motion/);
  await inspect("votes-example");
  await page.emulateMedia({ media: "print" });
  assert.doesNotMatch(await shown(), /You can change that|Open a row/);
  await page.emulateMedia({ media: "screen" });

  await drop("council.xlsx", projectFile("tests/Apparat.Tests.Seats/Recounting/council.xlsx"));
  await page.locator(".question", { hasText: 'which side is meant by "1" and "0"' }).waitFor();
  await page.getByRole("button", { name: "See an example" }).waitFor();
  await page.getByLabel("“1” means").selectOption("for");
  await page.getByLabel("“0” means").selectOption("against");
  await press("Count again");
  await verdict("It read 3 votes");
  assert.match(await page.locator("form li").first().textContent(), /a row for each vote and a column for each member/);

  for (const name of ["Dee", "<b>Eve"]) await page.getByLabel(name, { exact: true }).fill("Mayor");
  assert.ok(await page.getByRole("button", { name: "Save the answer" }).isDisabled());
  await inspect("votes-uncounted");
  await press("Mayor");
  await verdict("members appointed by Mayor decided 2 of 3 votes");
  await settled();
  assert.equal(await page.locator(".verdict, form").first().getAttribute("class"), "verdict");
  assert.match(await page.locator(".agreement").textContent(), /<b>Eve/);
  await inspect("votes");
  await page.reload();
  assert.match(await download("Save the list of members"), /^Dee,2023-06-01,,Mayor,$/m);
  assert.match(await download("Save the answer"), /decided 2 of 3 votes[^]*How Apparat read the votes/);

  // Enter counts again, and chooses no appointer.
  await page.getByText("Rules and dates", { exact: true }).click();
  const since = page.getByLabel("New members came after");
  await since.fill("2022");
  await since.press("Enter");
  await settled();
  assert.equal(await since.inputValue(), "2022");
  assert.equal(await page.getByRole("button", { name: "Mayor", pressed: true }).count(), 0);
});
