// The answer and its activities: all that needs no engine, by keyboard and on paper; then, offline, what does need it.
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { apparat, folder, onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const isOnFirstScreen = (element) => element.getBoundingClientRect().bottom <= innerHeight;
const readable = (page) =>
  page
    .locator(".answer-page > :not(header, #part-next, .method), .answer-page > header > :not(#part-watch, script, noscript)")
    .allInnerTexts();

/** The saved page and the site's are the same, and short. */
async function checkLength(page, { inspect, printedPages }, name) {
  const wordsIn = async (part) => (await page.locator(part).innerText()).split(/\s+/).length;
  const words = (await wordsIn(".answer-page")) - (await wordsIn("#part-watch"));
  assert.ok(words <= 1100, `${words} words`);
  await inspect(name);
  assert.equal(await printedPages(name), 5);
  await page.setViewportSize({ width: 360, height: 640 });
  assert.ok(await page.locator(".verdict").evaluate(isOnFirstScreen));
  assert.ok(await page.locator(".play-button").evaluate(isOnFirstScreen));
  return readable(page);
}

/** On a laptop and on a phone, the arrow keys reach every step, and its text, its one picture and Next are in sight together. */
async function seeEveryStep(page) {
  const before = page.viewportSize();
  const isInSight = (element) => element.getBoundingClientRect().top >= 0 && element.getBoundingClientRect().bottom <= innerHeight;
  for (const screen of [
    { width: 1280, height: 800 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(screen);
    await page.locator(".case-story").evaluate((story) => story.scrollIntoView());
    await page.getByRole("radio", { name: "The job" }).focus();
    for (const step of [2, 3, 4, 5, 6, 1]) {
      await page.keyboard.press("ArrowRight");
      assert.match(await page.locator(".period:visible").innerText(), new RegExp(`^${step} of 6`));
      for (const part of [".tale", ":is(.sitting, .claimed-circle)", ".forth"])
        assert.ok(await page.locator(`.scene ${part}:visible`).evaluate(isInSight), `${part} of step ${step} at ${screen.width}`);
    }
  }
  await page.setViewportSize(before);
}

/** Steps through the story by keyboard and by pointer, and throws its switch. */
async function followStory(page) {
  await seeEveryStep(page);
  const shown = () => page.locator(".sitting:visible").innerText();
  await page.getByRole("radio", { name: "The circle" }).press("ArrowRight");
  assert.match(await shown(), /Trotsky.*leads 6 to 1.*Zinoviev.*Central Committee.*50 to 2/s);
  await page.getByRole("switch").press("Space");
  assert.match(await shown(), /Trotsky.*Zinoviev.*would trail 1 to 6.*Central Committee.*lead 42 to 10.*known sides are 9 to 10/s);
  await page.locator(".forth:visible").click();
  assert.match(await shown(), /Dec 1925.*would trail 1 to 5/s);
  for (let click = 0; click < 3; click++) await page.locator(".forth:visible").click();
  await page.waitForFunction(() => Math.abs(document.querySelector("#part-opening-1").getBoundingClientRect().top) < 100);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator(".scene :is(.sitting, .claimed-circle):visible").count(), 6);
  await page.emulateMedia({ media: null });
}

let saved;
apparat("explain", "history/bolshevik-party");
await visit({ address: pathToFileURL(join(folder, "bolshevik-party.html")).href, stop() {} }, async (page, visitor) => {
  saved = await checkLength(page, visitor, "saved-answer");
  assert.equal(await page.locator("script[src]").count(), 0);
  await followStory(page);
  await page.getByText("Plan an essay").click();
  await page.getByText("The fact that counts most against it").waitFor();
});

const host = await onWebHostWithQuickEngine();
await visit(host, async (page, { press, inspect, printedPages, kept }) => {
  const text = (selector) => page.locator(selector).first().textContent();
  const shown = (words) => page.getByText(words).first().waitFor();
  async function open(name, part) {
    await page.getByRole("link", { name: "Stalin", exact: true }).press("Enter");
    await page.getByRole("link", { name, exact: true }).press("Enter");
    await page.locator(`.open-part#${part}`).waitFor();
  }
  async function enter(label, words) {
    await page.getByLabel(label).fill(words);
    await page.keyboard.press("Enter");
  }

  await page.getByRole("link", { name: "read the answer" }).click();
  await kept("apparat-engine-history");
  await page.goBack();
  await host.stop();
  await page.context().setOffline(true);
  // This engine never answers, until the visit removes the mark and loads the page again.
  await page.addInitScript(() => {
    const post = Worker.prototype.postMessage;
    // The worker that unpacks the answer is sent bytes, and goes on working.
    if (sessionStorage.mute)
      Worker.prototype.postMessage = function (...sent) {
        if (sent[0] instanceof ArrayBuffer) post.apply(this, sent);
      };
  });
  await page.evaluate(() => (sessionStorage.mute = "yes"));
  await page.reload();

  await inspect("home");
  await page.setViewportSize({ width: 375, height: 667 });
  assert.match(await text(".doors"), /Stalin.*Local.*Chair.*Board.*Could it happen to us/s);
  for (const door of await page.locator(".doors section").all()) assert.ok(await door.evaluate(isOnFirstScreen));

  await page.getByRole("link", { name: "read the answer" }).press("Enter");
  await page.locator(".doors").waitFor({ state: "detached" });
  assert.deepEqual(await checkLength(page, { inspect, printedPages }, "answer"), saved);
  await followStory(page);
  await inspect("story");
  assert.match(
    await text("#part-model"),
    /won: no main rival.*With the job.*(won [\d.]+% lost [\d.]+%.*){5}after seeing results.*Seven, from May 1924.*If 20% did.*The short lines/s,
  );
  await page.locator("#part-method > summary").press("Enter");
  await page.locator("#part-causes > summary").press("Enter");
  await shown("General Secretary? Mostly no winner");
  await page.locator("summary", { hasText: "Alliances and tactics" }).press("Enter");
  assert.equal(await page.locator("[open] > .opened .dots i").count(), 100);

  for (const [part, words] of Object.entries({
    model: "So it illustrates the theory",
    supporters: "Lines are medians",
    answer: "Part of the way",
  })) {
    await page.evaluate((part) => (location.hash = `page=explain&part=${part}`), part);
    await page.waitForFunction(
      (e) => e.checkVisibility() && Math.abs(e.getBoundingClientRect().top) < innerHeight,
      await page.getByText(words).first().elementHandle(),
    );
  }

  await page.evaluate(() => (location.hash = "page=explain&part=cards"));
  await page.getByRole("switch", { name: "The party machine" }).press("Space");
  await page.locator(".cause", { hasText: "new party elections" }).waitFor();
  assert.match(await text(".exactly"), /With the change/);
  await inspect("cards");
  assert.ok((await printedPages("cards")) <= 2);
  await press("switch all off");
  await page.getByRole("switch", { checked: false }).nth(8).press("Space");
  assert.equal(await page.getByRole("switch", { checked: true }).textContent(), "Control of membership");

  await open("What if …?", "what-if");
  for (const question of await page.locator(".menu .offer").all()) {
    const isRefused = (await question.textContent()) === "What if Lenin had lived?";
    await question.press("Enter");
    await page.locator(".run-side h2", { hasText: await question.textContent() }).waitFor();
    await shown(isRefused ? "The simulation cannot answer this" : "How sure is this? (1000 runs)");
    assert.equal(await page.locator(".many-runs", { hasText: "of 1,000 runs" }).count(), isRefused ? 1 : 2);
  }
  await page.locator(".menu", { hasText: "Give the post to another" }).locator(".offer").first().press("Enter");
  await shown("Of the rivals, Bukharin wins most often");
  await inspect("what-if");

  await open("search the time line", "record");
  await shown("Death of Lenin");
  await page.getByRole("slider").press("End");
  await page.getByRole("heading", { name: "December 1929" }).waitFor();
  assert.deepEqual(await page.locator(".lane.sits").allTextContents(), ["Stalin", "Rykov", "Tomsky", "Facts"]);
  await page.getByLabel("Search").fill("who was trotsky");
  await shown("He built the Red Army");
  await page.getByLabel("Search").fill("testament");
  await shown("Krupskaya passes the Testament");

  for (const [part, name] of Object.entries({ plan: "Plan an essay", lesson: "Teach" })) {
    await open(name, part);
    await inspect(part);
    assert.equal(await printedPages(part), 2, name);
  }
  assert.equal(await page.getByText(/the teacher.s sheet/).count(), 0);
  await page.getByRole("link", { name: "For the teacher" }).click();
  await page.getByText(/the teacher.s sheet/).waitFor();
  assert.equal(await printedPages("key"), 2);
  await page.goBack();
  await page.getByRole("link", { name: "Open the game" }).press("Enter");
  await page.getByRole("link", { name: "Skip to the answer" }).press("Enter");
  await page.locator(".case-story").waitFor();

  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await open("search the time line", "record");
  await enter("Search", "Stalin became General Secretary in 1924");
  assert.match(await text(".on-record"), /Wrong.*3 April 1922/);
  await inspect("record");

  await page.getByRole("link", { name: "Back to the answer" }).press("Enter");
  await enter("Put a question to the record", "When was Beria executed");
  assert.match(await text(".ask-the-record .on-record"), /closest facts.*23 December 1953/);
  await enter("Put a question to the record", "why did trotsky lose");
  await page.locator(".ask-the-record .on-record", { hasText: /usual explanations.*arrogant.*Wikipedia/ }).waitFor();

  await open("What if …?", "what-if");
  await enter("ask your own", "What if <b>Trotsky</b> had used the army?");
  await page.locator(".run-side", { hasText: /<b>Trotsky<.b>.*The model has no army/ }).waitFor();
  await enter("ask your own", "What if Trotsky had gone to Lenin's funeral?");
  await page.getByRole("link", { name: "Is it true that Stalin tricked Trotsky into missing the funeral?" }).waitFor();
  await enter("ask your own", "What if Zinoviev had become General Secretary in 1925?");
  const counted = page.locator(".many-runs", { hasText: /of \d\d runs/ });
  const [, wins, runs] = (await counted.textContent()).match(/wins (\d+) of (\d+)/);
  const change = (await page.locator(".telling").textContent()).match(/--with "(.*)"/)[1];
  const { counts } = JSON.parse(apparat("compare", "history/bolshevik-party", "--with", change, "--runs", runs, "--fresh", "--json"));
  assert.equal(Number(wins), counts.both + counts.only_second);
});
