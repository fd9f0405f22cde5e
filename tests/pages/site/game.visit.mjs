// A pupil plays offline and by keyboard, in WebAssembly. The link then gives the same ending under `apparat open`,
// where a class, two friends and a club secretary play too.
import assert from "node:assert/strict";
import { onWebHost, projectFile, underSharedProgram, visit } from "./visitor.mjs";

const linkOf = (page) => Object.fromEntries(new URLSearchParams(new URL(page.url()).hash.slice(1)));
const fixLuck = (page) => page.evaluate(() => void (Math.random = () => 0.5));
const option = (page, hasText) => page.locator(".chooser li button", { hasText }).first();

async function endingOf(page) {
  await page.locator(".ending").waitFor();
  return page.locator(".ending h1, .ending .lead, .why, .careers, .moves-made").allTextContents();
}

async function checkFirstDecision(page) {
  const text = await page.locator("main").innerText();
  assert.ok(text.split(/\s+/).length < 120, text);
  assert.match(text, /The triumvirate/);
  assert.equal(linkOf(page).edition, "6-classroom");
}

async function checkFirstResult(page, inspect) {
  assert.equal(await page.locator("h1").textContent(), "The motion to remove Stalin as General Secretary fails");
  assert.match(await page.locator(".vote-picture").textContent(), /For \d+Trotsky's side.*Against \d+.*Stalin's side/);
  await page.getByText("Why did they vote so?").last().press("Enter");
  await page.getByRole("button", { name: "Molotov" }).press("Enter");
  await page.getByText("Molotov voted against it. What weighed most for that: loyalty to Stalin").waitFor();
  await inspect("game-why");
}

const host = await onWebHost();
let link, ending;
await visit({ ...host, address: `${host.address}#page=play` }, async (page, { press, inspect, kept }) => {
  await page.getByText("millions died").waitFor();
  await page.getByText("Classroom edition.").waitFor();
  await page.locator(".lobby").getByText("This game follows a script").waitFor();
  await inspect("game-lobby");
  await kept("apparat-engine-history");
  await page.context().setOffline(true);
  host.stop();
  await page.reload();
  await fixLuck(page);
  await page.getByRole("button", { name: /^Trotsky/ }).press("Enter");

  // Each step puts the focus on its heading, so Tab and Enter take its first option.
  const heading = page.locator(".panel h2:focus, .ending h1:focus");
  for (let step = 0; (await heading.evaluate((element) => element.tagName)) === "H2"; step++) {
    if (step === 0 || step === 1 || step === 4) await inspect(`game-step-${step}`);
    if (step === 0) await checkFirstDecision(page);
    if (step === 1) await checkFirstResult(page, inspect);
    do await page.keyboard.press("Tab");
    while (await page.locator(".voters :focus").count());
    await page.keyboard.press("Enter");
  }
  [ending, link] = [await endingOf(page), new URL(page.url()).hash];
  assert.equal(linkOf(page).moves.split("-").length, 7);
  assert.match(ending.join(), /In real history only Stalin did.*The circle of power.*Murdered in Mexico/s);

  // The replays hold nobody up.
  await page.getByText("so far").first().waitFor();
  await press("Bukharin");
  await page.getByText("Should the congress hear it?").waitFor();
});

const program = await underSharedProgram();
await visit({ ...program, address: program.address + link }, async (page, { press, inspect }) => {
  const open = (rest) => page.goto(`${program.address}#page=play${rest}`);
  assert.deepEqual(await endingOf(page), ending);
  await page.locator(".replays[aria-busy=false]").waitFor();
  const tally = page.locator(".replays li").first();
  assert.match(await tally.textContent(), new RegExp(`With your choices: ${await tally.locator(".yes").count()} of 100`));
  await inspect("game-ending");
  await page.locator(".moves-made a").nth(1).click();
  await page.getByText("Round 2 of 7").waitFor();
  assert.equal(linkOf(page).moves, "rebel");

  // A class: a tie decides nothing, and then most hands win. The counters travel.
  await open("");
  await fixLuck(page);
  await page.getByText("With friends, with a class").click();
  await press("A class");
  await press("Boss of Moscow");
  await page.getByLabel("Hands for Challenge Stalin").fill("9");
  await page.getByLabel("Hands for Hide it").fill("9");
  await page.getByText("A tie.").waitFor();
  await page.getByLabel("Hands for Hide it").fill("12");
  await inspect("game-class");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.evaluate(() => addEventListener("transitionrun", (e) => (window.travelled ||= e.target.matches(".counters i"))));
  await press("Most hands: Hide it");
  await page.getByText('You chose "Hide it').waitFor();
  await page.waitForFunction(() => window.travelled);
  await page.emulateMedia({ reducedMotion: "reduce" });
  assert.deepEqual([linkOf(page).moves, linkOf(page).players], ["loyal", "class"]);
  while (await page.locator(".panel h2, .ending h1").evaluate((element) => element.tagName === "H2"))
    await page.locator(".panel button").first().press("Enter");

  // Two friends on a phone make an alliance, in a scenario of their own whose title stays text.
  await page.setViewportSize({ width: 390, height: 760 });
  await open("");
  const union = `${projectFile("scenarios/governance/trade-union/scenario.yaml")}`.replace(/^scenario:.*/, "scenario: <b>Ours</b>");
  await page.locator("input[type=file]").setInputFiles({ name: "ours.yaml", mimeType: "text/plain", buffer: Buffer.from(union) });
  await page.getByText("<b>Ours</b>").waitFor();
  await page.getByText("With friends, with a class").click();
  for (const name of ["2 to 6 players", "Bruno", "Dev", "Start with 2 players"]) await press(name);
  for (const name of [/^Join Dev against Amara/, /^Put your own people/, /^Accept/]) await option(page, name).click();
  await page.getByText("Dev said yes").waitFor();

  await page.goto(`${program.address}#document=rowing-club`);
  await page.locator(".workspace").waitFor();
  await open("");
  await page.getByRole("link", { name: "Alder Reach" }).click();
  await press("Basil");
  await page.getByText(/of the 7 votes in the Committee/).waitFor();

  // A Stalin who turns on his last allies falls, and the game ends there.
  await open("&start=record&edition=6-classroom&luck=0&chairs=1&moves=pack-disarm");
  await option(page, "Attack Bukharin").click();
  await page.getByRole("heading", { name: "The Central Committee votes to remove Stalin as General Secretary" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "The Central Committee votes to remove Stalin as General Secretary" }).waitFor();
  await press("Who is left?");
  await page.getByRole("heading", { name: "You are out as General Secretary" }).waitFor();
  await inspect("game-cut-short");

  // The ending knows that Trotsky recanted, and a replay that ends early meets only the aim that it decided.
  await open("&start=record&edition=6-classroom&luck=1&chairs=0&moves=rebel-rebel-resist-resist-resist-repent-u");
  await page.getByText("You recanted, and were taken back in June 1928.").waitFor();
  await page.locator(".replays[aria-busy=false]").waitFor();
  const [, inPolitburo, , unseated] = await page.locator(".replays li strong").allTextContents();
  assert.match(inPolitburo, new RegExp(`and ${unseated.match(/\d+/)} ended too early to tell`));

  // The start of 1922 stays a choice.
  await open("");
  await page.getByText("With friends, with a class").click();
  await press("From April 1922");
  await press("General Secretary");
  await page.getByText("April 1922 · Round 1 of 10").waitFor();

  await open("&luck=7&chairs=0&moves=p-a2");
  assert.match(await page.getByRole("alert").textContent(), /This link is damaged/);
});
