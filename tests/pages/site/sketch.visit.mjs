// A sketch: its ring runs, a term is changed at its arrow, the ring is broken, and its link opens in a clean browser.
import assert from "node:assert/strict";
import { deflateSync } from "node:zlib";
import { onWebHostWithQuickEngine, visit, visitorOf } from "./visitor.mjs";

// Made by the first version that had links. It must open for good.
const firstFormat =
  "1.eJyrVipJrShRslJKzkjMLFLQtVNIyk8sSgExwCJKOkqJecXlqUXFQDVp-UW5iSVWCkYxeTF5RaU5qcVWMXkKUB1FqSWZRalgAQUFiB6wSph8cWYVuqwFQrYktSgXTdZEoTI1sag4Jg_oBpBmoAuqa2sBMLA6RQ";
const marked = "<img src=x onerror=alert(1)>";

const host = await onWebHostWithQuickEngine();
await visit(host, async (page, { press, settled, inspect }) => {
  const [years, year] = [page.locator(".years"), page.locator(".year-controls output")];
  const filled = () => page.locator(".rings [data-year]:not(.later)").count();

  async function told(hasText, on = page) {
    await on.locator(".chain :is(h1, .years h2)", { hasText }).waitFor();
    await visitorOf(on).settled();
  }

  async function type(text) {
    await page.getByRole("textbox", { name: "Your rules" }).fill(text);
    await press("Draw it again");
  }

  async function copiedLink() {
    await press("Copy a link");
    return page.getByLabel("The link").inputValue();
  }

  await press("a chair");
  await told("Within two years, people whom a new Chair chose are enough to re-elect the Chair.");
  assert.equal(await page.locator(".panes").isVisible(), false);
  assert.equal(new URL(page.url()).hash.includes("sketch"), false);
  await inspect("sketch");

  // The picture opens on the year that decides. With reduced motion, only the slider moves it.
  assert.equal(await page.getByRole("button", { name: "Play", exact: true }).count(), 0);
  assert.match(await year.innerText(), /Year 2: 6 of 9\s+enough/);
  assert.equal(await filled(), 6);

  // Neither a step nor Play sends anything to the engine.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.evaluate(() => {
    window.calls = 0;
    for (const { prototype } of [Worker, MessagePort])
      prototype.postMessage = new Proxy(prototype.postMessage, { apply: (...call) => (window.calls++, Reflect.apply(...call)) });
  });
  await page.getByRole("slider", { name: "Year" }).press("Home");
  await page.keyboard.press("ArrowRight");
  assert.match(await year.innerText(), /Year 1: 3 of 9\s+2 more needed/);
  assert.equal(await filled(), 3);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await year.getByText("Year 3: 9 of 9").waitFor();
  assert.equal(await filled(), 9);
  assert.equal(await page.evaluate("calls"), 0);

  await press("Break it");
  assert.match(await page.locator(".mended").innerText(), /elect the Board/);
  await inspect("sketch-broken");

  // The party has its real sizes, and no term is made up for it.
  await press("Stalin’s party");
  await told("It takes 27 of 53.");
  assert.match(await page.locator(".rings").innerText(), /83 seats[^]*748 seats[^]*53 seats/);
  assert.doesNotMatch(await page.locator(".chain").innerText(), /(seats|years?)\s+\(assumed\)/);

  // Without a size and a term, only the ring is drawn, and both are asked for.
  await type("chair -> board -> chair");
  await years.getByText("Apparat needs the size and the term of the Board.").waitFor();
  await settled();
  assert.ok((await page.evaluate("calls")) > 0);
  assert.doesNotMatch(await page.locator(".chain > div").innerText(), /\d (seats|years|of)/);
  await page.getByLabel("Board: number of seats").fill("8");
  await page.getByLabel("Board: term in years").fill("4");
  await press("Count the years");
  await told("Within four years");
  assert.match(await years.locator(".assumed").innerText(), /All terms on the Board end together/);
  await page.getByRole("button", { name: "Change: Chair chooses Board" }).click();
  await inspect("sketch-arrow");
  await page.getByLabel("Seats that come up together").fill("2 each year");
  await page.keyboard.press("Enter");
  await told("Within three years");
  assert.equal(await years.locator(".assumed").count(), 0);

  const link = await copiedLink();

  await type(`The Chair appoints the Board. ${marked}`);
  await told("Who chooses the Chair?");
  await press("Add an arrow");
  await page.getByLabel("Who", { exact: true }).fill(marked);
  await page.getByLabel("To whom").fill("Chair");
  await page.keyboard.press("Enter");
  await page.locator(".chain-links", { hasText: marked }).waitFor();
  await settled();
  const markedLink = await copiedLink();

  // A name outlasts every change of the text.
  await press("Rename");
  await page.getByLabel("Its name").fill("Our: #1 club");
  await press("Use this name");
  await page.locator("dialog").waitFor({ state: "hidden" });
  await type("The Chair appoints the Council. The Council elects the Chair.");
  await told("There is a circle");
  assert.equal(await page.locator(".title-bar h2").innerText(), "Our: #1 club");

  await type("Leek and potato soup.");
  await page.locator(".sketch-text .notice", { hasText: "chair -> board -> chair" }).waitFor();
  await settled();
  assert.equal(await page.locator(".panes").isVisible(), false);
  await inspect("sketch-empty");

  const clean = await page.context().browser().newPage();
  clean.setDefaultTimeout(180_000);
  const open = (sketch) => clean.goto(`${host.address}#sketch=${sketch}`);
  const packed = (contents) => `1.${deflateSync(JSON.stringify(contents)).toString("base64url")}`;
  await clean.goto(link);
  await told("Within three years", clean);
  assert.equal(await clean.getByRole("textbox", { name: "Your rules" }).inputValue(), "chair -> board -> chair");

  await clean.goto(markedLink);
  await clean.locator(".chain-links", { hasText: marked }).waitFor();
  assert.ok((await clean.getByRole("textbox", { name: "Your rules" }).inputValue()).endsWith(marked));
  assert.equal(await clean.locator("main img").count(), 0);

  await open(firstFormat);
  await told("Within three years", clean);

  for (const [sketch, hasText] of [
    [firstFormat.slice(0, -9), "This link is damaged"],
    [packed({ text: "a ".repeat(3000) }), "This link is too long"],
    [`2${firstFormat.slice(1)}`, "a newer version"],
  ]) {
    await open(sketch);
    await clean.locator("[role=alert]", { hasText }).waitFor();
  }
});
