// The moving picture: as a saved file, on the site before its engine has loaded, and with history changed.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { apparat, folder, onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const screens = [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
];
const isInSight = (element) => element.getBoundingClientRect().top >= 0 && element.getBoundingClientRect().bottom <= innerHeight;
const told = (...words) => JSON.parse(apparat("tell", ...words, "--json")).picture;
const slider = (page) => page.getByRole("slider", { name: "Month" });
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** In each of some months, a side has the dots of the record that `apparat tell` gives. At a vote they are those of the voters. */
async function recount(page, side, { stage, run }, months) {
  assert.match(run.fingerprint, /^[0-9a-f]{32}$/);
  assert.equal(await page.locator(".party").nth(side).getAttribute("data-fingerprint"), run.fingerprint);
  for (const month of months) {
    await slider(page).fill(String(month));
    const drawn = await page
      .locator(".party")
      .nth(side)
      .evaluate((party) =>
        [...party.querySelectorAll("[data-body]")].map((body) => {
          const delegates = (kind) =>
            [...body.querySelectorAll(`g:not(.unmet) > .delegates ${kind}`)].map((path) => path.getAttribute("d"));
          const count = (kind) => body.querySelectorAll(`.holder${kind}`).length + delegates(`path${kind}`).join("").split("M").length - 1;
          const [heading, isVote] = [body.querySelector(".figure").textContent, !!body.querySelector(".sides")];
          return { members: count(""), supporters: count(".own"), by_office: count(".by-office"), heading, isVote };
        }),
      );
    for (const [body, { heading, isVote, ...dots }] of drawn.entries()) {
      const { counts, event } = run.months[month];
      const where = `${stage.bodies[body].name} in ${stage.months[month].name}`;
      if (isVote) assert.equal(dots.members, event.vote.yes + event.vote.no, where);
      else assert.deepEqual(dots, counts[body], where);
      const figure = isVote ? `${event.vote.yes} to ${event.vote.no}` : `${dots.supporters} of ${dots.members}`;
      if (dots.members > 0) assert.ok(heading.startsWith(figure), `${where}: ${heading}`);
    }
  }
}

/** In some months, the card of every dot names the side that the record gives it, and its vote in that month. */
async function readCards(page, { stage, run }, months) {
  const side = page.locator(".run-side").first();
  await side.getByRole("button", { name: /Who/ }).click();
  for (const month of months) {
    await slider(page).fill(String(month));
    const cards = await side.locator(".who-is-it").evaluate(async (card) => {
      const [list, texts] = [card.querySelector("select"), []];
      for (const value of [...list.querySelectorAll("optgroup option")].map((option) => option.value)) {
        list.value = value;
        list.dispatchEvent(new Event("change"));
        await Promise.resolve();
        texts.push({ ...JSON.parse(value), text: card.querySelector("p").textContent });
      }
      return texts;
    });
    const { vote } = run.months[month].event ?? {};
    for (const { body, person, text } of cards.filter(({ person }) => person !== undefined)) {
      const seat = run.seats.find((one) => one.body === body && one.person === person && one.from <= month && month <= one.until);
      const leader = stage.leaders[seat.follows]?.person;
      assert.ok(text.startsWith(leader === person ? "Leads" : `Follows ${stage.people[leader] ?? "nobody"}`), text);
      const row = vote?.ballots.person.indexOf(person) ?? -1;
      if (row < 0 || vote.ballots.yes[row] + vote.ballots.no[row] === 0) continue;
      assert.ok(text.includes(`voted ${vote.ballots.yes[row] ? "for" : "against"} the motion ${vote.motion}`), text);
      const isAgainstLeader = leader !== person && vote.stands[seat.follows] === (vote.ballots.yes[row] ? -1 : 1);
      assert.equal(/broke ranks|At that time, followed|Until that month, followed/.test(text), isAgainstLeader, text);
    }
  }
  await page.getByLabel("Seat", { exact: true }).press("Escape");
}

/** On a phone, no heading or figure prints over another, and the line of those who are out is whole. */
async function checkLegible(page, months) {
  const before = page.viewportSize();
  for (const width of [320, 360, 390]) {
    await page.setViewportSize({ width, height: 740 });
    for (const month of months) {
      await slider(page).fill(String(month));
      const faults = await page.locator(".run-side:visible").evaluate((side) => {
        const texts = [...side.querySelectorAll("text.body-name, text.figure, text.link-word, .real-tally text, .sides text")];
        texts.push(...[...side.closest(".watch").querySelectorAll(".slider span")].filter((year) => year.checkVisibility()));
        const boxes = texts.map((text) => [text.textContent, text.getBoundingClientRect()]);
        const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0 && Math.abs(a.bottom - b.bottom) < 8;
        const out = side.querySelector(".below-party span");
        return [
          ...boxes.flatMap(([one, a], at) => boxes.slice(0, at).flatMap(([other, b]) => (meet(a, b) ? [`${one} over ${other}`] : []))),
          ...(out.scrollWidth > out.clientWidth ? [`${out.textContent} is cut`] : []),
        ];
      });
      assert.deepEqual(faults, [], `month ${month} at ${width} pixels`);
    }
  }
  await page.setViewportSize(before);
}

const congressesAndVotes = ({ run }) =>
  [...run.months.keys()].filter((month) => run.months[month].event?.vote || run.assemblies.some(({ from }) => from === month));

const everyMonth = ({ stage }) => stage.months.keys();

execFileSync("node", [fileURLToPath(new URL("../../../src/doors/Apparat.Browser/page/saved-page.mjs", import.meta.url)), "--check"]);

for (const name of ["governance/self-perpetuating-board", "history/cpsu-1953"]) {
  apparat("tell", name, "--html", "run.html", "--force");
  await visit({ address: pathToFileURL(join(folder, "run.html")).href, stop() {} }, async (page, { inspect, printedPages }) => {
    const record = told(name);
    await recount(page, 0, record, everyMonth(record));
    await readCards(page, record, congressesAndVotes(record).slice(-3));
    await checkLegible(page, congressesAndVotes(record));
    await inspect(name.split("/")[1]);
    assert.equal(await printedPages("picture"), 1);
    assert.equal(await page.locator(".offers").count(), 0);
  });
}

const stalin = "history/bolshevik-party";
const host = await onWebHostWithQuickEngine();
await visit(host, async (page, { inspect, settled }) => {
  // The engine's files are held back until the first pair has played.
  let letEngineLoad;
  const isAllowed = new Promise((resolve) => (letEngineLoad = resolve));
  await page.context().route(/apparat-engine-(?!explanation)/, (route) => isAllowed.then(() => route.continue()));
  await page.getByRole("link", { name: "read the answer" }).click();
  for (const screen of screens) {
    await page.setViewportSize(screen);
    for (const part of [".play-button", ".sentence", ".party"])
      assert.ok(await page.locator(`${part}:visible`).last().evaluate(isInSight), `${part} at ${screen.width}`);
  }
  await page.setViewportSize(screens[0]);
  await button(page, "Play").press("Enter");
  await page.locator(".sentence", { hasText: "Party Congress meets" }).first().waitFor();
  await button(page, "Pause").press("Enter");
  const bytes = host.sent.reduce((sum, file) => sum + file.bytes, 0);
  console.log(`  the first pair plays after ${(bytes / 1e6).toFixed(3)} MB`);
  assert.ok(bytes <= 600_000 && !host.sent.some(({ path }) => /engine-(?!explanation)/.test(path)));
  assert.match(await page.locator(".origin").innerText(), /picked because it has all 11 main scenes.* of [\d,]+ runs/);
  assert.match((await page.locator(".many-runs").allInnerTexts()).join(), /wins [\d.]+% of 1,000 runs.*wins [\d.]+% of 1,000 runs/s);

  const first = told(stalin);
  await recount(page, 0, first, everyMonth(first));
  await readCards(page, first, [25, 44, 68]);
  await checkLegible(page, congressesAndVotes(first));
  assert.match(await page.locator(".scope-line").innerText(), /are simulated, and are not history/);
  await slider(page).fill("87");
  assert.match(await page.locator(".correction").innerText(), /^July 1929, unlike the run .*In reality, Rykov left the Politburo in 1930/);
  await slider(page).fill("43");
  await button(page, "Play").press("ArrowRight");
  await page.waitForURL(/month=1925-12/);
  assert.match(
    await page.locator(".spoken").textContent(),
    /^December 1925\. With the job\. Simulated.*Party Congress: \d+ of 665 follow Stalin/,
  );
  assert.deepEqual(await page.locator(".real-tally").allTextContents(), ["Real vote: 559 to 65", "Real vote: 559 to 65"]);

  await page.locator(".party .delegates").first().click({ force: true });
  assert.match(await page.locator(".who-is-it p").innerText(), /in December 1925: \d+ for .*follow their boss/);
  await page.getByLabel("Seat", { exact: true }).selectOption({ label: "Molotov" });
  assert.match(await page.locator(".who-is-it p").innerText(), /Follows Stalin in this run\..*this seat/);
  await inspect("watch");
  await page.getByLabel("Seat", { exact: true }).press("Escape");
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(
    [await page.locator(".month-name:visible").innerText(), await page.locator(".party:visible").count()],
    ["December 1925", 2],
  );
  await page.emulateMedia({ media: null });

  // On a phone, a link to a card or a what-if shows its figure at once.
  await page.setViewportSize(screens[1]);
  for (const link of ["part=cards&off=1", "part=what-if&if=What+if+Trotsky+had+been+General+Secretary%3F"]) {
    await page.evaluate((link) => (location.hash = `page=explain&${link}`), `${link}&run=${first.run.run}`);
    const figure = page.locator(".open-part .flip [aria-pressed=true]", { hasText: /With the change.*wins [\d.]+% of 1,000 runs/ });
    await page.waitForFunction(isInSight, await figure.elementHandle());
  }
  await page.getByRole("switch", { name: "The ban on factions" }).click();
  await page.waitForFunction(isInSight, await page.locator(".flip").elementHandle());
  await page.evaluate(() => (location.hash = "page=explain&step=4"));
  await page.waitForFunction(isInSight, await page.locator(".period:visible", { hasText: "4 of 6" }).elementHandle());
  await page.locator(".forth:visible").click();
  await page.waitForURL(/step=5/);

  letEngineLoad();
  await page.setViewportSize(screens[0]);
  await slider(page).fill("47");
  await button(page, "The rivals unite").click();
  await page.waitForURL(/change=unite&from=1926-03/);
  await page.locator(".many-runs", { hasText: /wins \d+ of \d\d? runs/ }).waitFor();
  await button(page, "Other luck").click();
  await page.waitForURL(new RegExp(`run=${first.run.run + 1}`));
  await page.reload();
  await page.locator(".party").nth(1).waitFor();
  await settled();
  assert.equal(await page.locator(".month-name").innerText(), "March 1926");
  assert.match(await page.locator(".origin").innerText(), /which was not picked/);
  const [, , ...words] = (await page.locator(".telling").textContent()).match(/"[^"]*"|\S+/g).map((word) => word.replaceAll('"', ""));
  await recount(page, 1, told(...words), [46, 50, 68, 92]);
  await slider(page).fill("46");
  const [left, right] = await page.locator(".party").evaluateAll((parties) => parties.map((party) => party.ariaLabel));
  assert.equal(left, right);
  await inspect("branch");
  await button(page, "Back to the picked run").click();
  await page.locator(`.party[data-fingerprint="${first.run.fingerprint}"]`).waitFor();
  await page.goBack();
  await page.getByText("which was not picked").waitFor();

  // Version 0.10.0 wrote no run into the address of its first pair.
  for (const link of ["month=1925-12", "part=what-if&if=What+if+the+secret+police+had+stayed+out+of+the+party%27s+quarrels%3F"]) {
    await page.evaluate((link) => (location.hash = `page=explain&${link}`), link);
    await page.locator('.party[data-fingerprint="cb6507de3dc14a0c19b8c7e8cf54b26c"]').first().waitFor();
    await page.getByText("This link is from an earlier version").waitFor();
    assert.equal(await page.locator(".correction").count(), 0);
    await button(page, "Show today’s run").click();
    await page.locator(`.party[data-fingerprint="${first.run.fingerprint}"]`).first().waitFor();
  }

  await page.evaluate(() => (location.hash = "page=explain&change=unite&from=1923-01"));
  await page.getByRole("alert").filter({ hasText: "can begin only from February 1924" }).waitFor();
});
