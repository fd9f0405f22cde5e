// A pupil holds Stalin's office, from the first card to the link that they keep.
import assert from "node:assert/strict";
import { deflateSync } from "node:zlib";
import type { Page } from "playwright-core";
import { button, card, chapters, heading, made, post } from "./player.ts";
import { apparat, onWebHostWithQuickEngine, projectFile, visit, type visitorOf } from "./visitor.mjs";

type Visitor = ReturnType<typeof visitorOf>;

const phone = { width: 360, height: 640 };
const desk = { width: 1280, height: 800 };
const marked = "<img src=x onerror=alert(1)> His posts & his allies.";

/** The deciding room and every card are on the screen at once, and neither covers the other. */
async function assertInView(page: Page) {
  for (const screen of [desk, phone]) {
    await page.setViewportSize(screen);
    if (await button(page, "To the cards").isVisible()) await button(page, "To the cards").click();
    await page.evaluate(() => scrollTo(0, 0));
    const room = (await page.locator(".hall-room.decides").first().boundingBox())!;
    const cards = await Promise.all((await page.locator(".hall-card").all()).map((one) => one.boundingBox()));
    const hand = (await page.locator(".hall-hand").boundingBox())!;
    const where = `${await page.locator("h1").textContent()}, ${screen.width} px`;
    assert.ok(cards.length > 0 && room.y >= 0 && room.y + room.height <= hand.y, `The room is covered: ${where}`);
    for (const box of cards) assert.ok(box!.y + box!.height <= screen.height, `A card is out of view: ${where}`);
  }
}

const host = await onWebHostWithQuickEngine();
await visit(host, async (page: Page, { inspect, download }: Visitor) => {
  // The engine is held back for two chapters.
  const { promise: isAllowed, resolve: letEngineLoad } = Promise.withResolvers<void>();
  await page.context().route(/apparat-engine-/, (route) => isAllowed.then(() => route.continue()));
  await page.getByRole("link", { name: "Is that how Stalin won?" }).click();
  await card(page, "Smirnov").waitFor();
  const bytes = host.sent.reduce((sum: number, file: { bytes: number }) => sum + file.bytes, 0);
  console.log(`  before the first card: ${(bytes / 1e6).toFixed(3)} MB`);
  assert.ok(bytes <= 600_000);
  assert.match(await page.locator("main").innerText(), /Skip to the answer.*millions died/s);
  assert.doesNotMatch(await page.locator("body").innerText(), /of the way|verdict/i);

  // A defeat gives a hint, and keeps the history back.
  await card(page, "Smirnov").click();
  await button(page, "3").click();
  assert.match(
    await page.locator("main").innerText(),
    /You lose.*deserts you.*1 dot to 4.*You had counted 3 dots.*owes nothing to Trotsky/s,
  );
  assert.doesNotMatch(await page.locator("main").innerText(), /really happened/i);
  await button(page, "Try again").click();

  const counts: string[] = [];
  for (const [at, moves] of chapters.entries()) {
    if (at === 2) letEngineLoad();
    await heading(page, `Chapter ${at + 1} of 5`).waitFor();
    await page.locator(".hall-plan").waitFor();
    await inspect(`hall-${at + 1}`);
    await assertInView(page);
    for (const [name, place] of moves) {
      await card(page, name).click();
      if (place) await post(page, place).click();
      await made(page, name).waitFor();
      if (name === "Kaganovich") {
        await page.reload();
        await made(page, name).waitFor();
      }
    }
    assert.ok((await page.locator(".hall-room").first().boundingBox())!.y >= 0, "The dots to be counted are out of view.");
    await button(page, "Skip, and vote").click();
    await page.getByText("What we made up").waitFor();
    counts.push((await page.locator(".piles b").allTextContents()).join("-"));
    if (at === 0 || at === 4) await inspect(`hall-count-${at + 1}`);
    await button(page, "Next").click();
  }
  assert.deepEqual(counts, ["3-2", "20-1", "28-3", "17-4", "6-3"]);
  const typed = chapters.flatMap((moves) => [...moves.map(inWords), "vote"]).flatMap((move) => ["--move", move]);
  const inTerminal = JSON.parse(apparat("play", "stalin", ...typed, "--json")) as { chapters: { votes: Record<string, number>[] }[] };
  assert.deepEqual(
    counts,
    inTerminal.chapters.map(({ votes }) => `${votes[0]!.dots_for}-${votes[0]!.dots_against}`),
  );

  await page.getByRole("button", { name: "Regions elect" }).click();
  await page.getByText("It stops you. December 1925").waitFor();
  await inspect("hall-what-if");
  await button(page, "Next").click();
  await heading(page, "Was it true?").waitFor();
  assert.equal(await page.getByText("cannot tell us").count(), 0);
  await page.getByRole("slider").fill("11");
  await page.getByText("you win, with").waitFor();
  await page.getByText("cannot tell us").waitFor();
  await inspect("hall-doubt");
  await button(page, "Next").click();

  await page.getByLabel("Part of the way").check();
  await page.getByLabel("Why?").fill(marked);
  await page.reload();
  assert.equal(await page.getByLabel("Why?").inputValue(), marked);
  assert.ok(await page.getByLabel("Part of the way").isChecked());
  await inspect("hall-verdict");
  await button(page, "Next").click();

  const picture = page.getByRole("img", { name: "held Stalin’s office" });
  const told = (await picture.getAttribute("aria-label"))!;
  for (const words of ["Kaganovich to Moscow; Uglanov to Ukraine", "28 dots to 3", "Part of the way", marked])
    assert.ok(told.includes(words), words);
  assert.equal(await page.getByText("The job was the main cause").isVisible(), false);
  await inspect("hall-kept");
  assert.equal((await download("Save the picture", "latin1")).slice(1, 4), "PNG");
  for (const name of ["Read the whole answer", "Watch the moving picture", "Could it happen to us?"])
    await page.getByRole("link", { name }).waitFor();
  await page.goBack();
  assert.equal(await page.getByLabel("Why?").inputValue(), marked);

  // A link shows what it holds, although no chapter has these moves.
  await page.goto(host.address + projectFile("tests/pages/site/kept-format-1.txt").toString().trim());
  assert.match(
    (await picture.getAttribute("aria-label"))!,
    /Jo held.*1919: Frunze to Turkestan\. Army Council: 7 dots to 2.*A little\nIt was luck\./s,
  );
  const packed = (value: object) => `1.${deflateSync(JSON.stringify(value)).toString("base64url")}`;
  for (const kept of [packed({ title: "A", you: "B", chapters: [{}] }), packed({}).slice(0, -3), "2.abc"]) {
    await page.goto("about:blank");
    await page.goto(`${host.address}#page=hall&kept=${kept}`);
    assert.match(await page.getByRole("alert").innerText(), kept.startsWith("2") ? /newer version/ : /damaged/);
  }

  // Khrushchev's chapters, by keyboard alone and with every motion.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.setViewportSize(desk);
  await page.goto(`${host.address}#page=hall&scenario=history/cpsu-1953`);
  const focused = () => page.evaluate(() => document.activeElement!.ariaLabel ?? document.activeElement!.textContent);
  await heading(page, "The same cabinet").waitFor();
  await page.keyboard.press("Tab");
  for (const name of ["Kozlov", "Furtseva", "Brezhnev"]) {
    assert.match(await focused(), new RegExp(`^${name}`));
    await page.keyboard.press("Enter");
    await page.locator(".target:focus").waitFor();
    await page.keyboard.press("Enter");
    await made(page, name).waitFor();
  }
  await page.locator(".hall-prompt:focus").waitFor();
  await page.keyboard.press("Tab");
  for (let dots = 0; dots < 13; dots++) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await heading(page, "The Party Congress votes").waitFor();
  await page.getByText("You counted exactly right.").waitFor();
  assert.match(await focused(), /You are ahead/);
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await heading(page, "Outvoted").waitFor();
  await assertInView(page);
});

function inWords([name, place = "North Caucasus"]: [string, string?]) {
  return name.includes(" ") ? `deal ${name.split(" ").at(-1)}` : `appoint ${name} to ${place}`;
}
