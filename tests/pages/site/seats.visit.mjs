// A trustee drops a list on the home page, tries a remedy, saves the answer, pastes another list, and moves through a court's past.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const board = `Name,Appointed by,Term ends
Ada Fenn,Imrie,2044-06-30
Bo Garth,Imrie,2045-06-30
<b>Cy Lowe,Holt,2041-06-30
Di Marsh,Holt,2042-06-30
Ed Nash,Members,2043-06-30`;

await visit(await onWebHostWithQuickEngine(), async (page, { press, drop, settled, inspect, download }) => {
  const shows = (place, text) => page.locator(place, { hasText: text }).waitFor();

  await drop("board.csv", board);
  await shows(".verdict", "Imrie and Holt each appointed 2 of 5");
  await shows(".appointers header", "If each appointer keeps their own seats");
  await press("Holt");
  await shows(".appointers header", "Imrie can have a majority from 1 July 2041, with the seat of <b>Cy Lowe");
  await shows(".day", "Imrie can have 3 of 5");
  assert.equal(await page.locator(".day-dots .dots .held").count(), 3);
  await settled();
  await page.getByLabel("Each seat is elected").check();
  await shows(".day", "Imrie can have 0 of 5");
  assert.equal(await page.locator(".day-dots .dots .held").count(), 0);
  await settled();
  await inspect("seats");
  assert.match(await download("Save the page"), /1 July 2041, with the seat of &lt;b&gt;Cy Lowe/);
  assert.match(await download("Add the terms"), /DTSTART;VALUE=DATE:20410630/);

  assert.match(await download("Chart as SVG"), /With the remedy “Each seat is elected[^]*Source: board.csv/);
  assert.match(await download("Chart as PNG"), /^.PNG/);
  assert.match(await download("Its figures"), /2041-07-01,Imrie,,3,possible/);

  // Leaving a field starts a count, whose status appears over the button that is being pressed.
  await page.getByLabel("Source of the list").fill("The minute book");
  const chart = page.getByRole("button", { name: "Chart as SVG" });
  await page.setViewportSize({ width: 600, height: 860 });
  await chart.evaluate((button) => scrollBy(0, button.getBoundingClientRect().bottom - innerHeight + 25));
  const { x, y, height } = await chart.boundingBox();
  await page.mouse.move(x + 20, y + height / 2);
  const [saved] = await Promise.all([page.waitForEvent("download"), page.mouse.down().then(() => page.mouse.up())]);
  assert.match(readFileSync(await saved.path(), "utf8"), /Source: The minute book/);
  await page.setViewportSize({ width: 1280, height: 860 });

  await page.getByLabel("Appointed by, line 6").fill("Imrie on 3 May 2039");
  await page.keyboard.press("Enter");
  await shows(".verdict", "Imrie appointed 3 of 5");
  await settled();
  await inspect("seats-table");
  await press("Count apart");
  await shows(".verdict", "each appointed 2 of 5");
  await page.getByLabel("Holt is the same as").selectOption("Imrie");
  await shows(".verdict", "Imrie appointed 4 of 5");
  await page.getByLabel("Role of Appointed by").selectOption("Party");
  await shows(".appointers header", "found no appointer");
  await press("Undo my corrections");
  await shows(".verdict", "each appointed 2 of 5");

  await page.getByText("Another share").click();
  await page.getByLabel("In place of a majority").fill("plenty");
  await page.keyboard.press("Enter");
  await press("Undo my change");
  await shows(".appointers header", "1 July 2041");

  await press("Another list");
  await inspect("seats-start");
  await page
    .getByLabel("Or paste a table")
    .fill("Body\tName\tAppointed by\tTerm ends\nParks\tAda Fenn\tHolt\t03/04/2041\nHarbour\tBo Garth\tImrie\t03/04/2042");
  await press("Count the seats");
  await press("The day comes first");
  await press("Harbour");
  await shows(".verdict", "Imrie appointed 1 of 1");
  await shows("dt", "3 April 2042");

  await press("Another list");
  await press("A society with a circle");
  await shows(".verdict", "3 of the 5 who elect Ada Holt");
  await settled();
  await inspect("seats-circle");

  await press("Another list");
  await press("The US Supreme Court");
  await shows(".verdict", "3 of 9");
  await page.getByRole("slider", { name: "Day" }).press("Home");
  await shows(".day", "George Washington 6");
  await settled();
  await inspect("seats-court");
});
