// A secretary types, drops lists and new versions, tries a motion, and presses Enter and Undo, in an order that a seed decides.
// Nothing that she typed changes unless she is asked, and her minutes are those of the command line. APPARAT_LAWS=10 tries ten seeds.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { apparat, confirmedAnswers, folder, underSharedProgram, visit, type visitorOf } from "./visitor.mjs";

const rules = `# Bylaws of the Mill Lane Singers

1. Any adult who pays the dues is a member. The colour of the choir is green.
2. The annual meeting of the members shall be held in April.
3. Fifteen members shall constitute a quorum at any meeting of the members.
4. A motion is carried by a majority of the votes cast.
5. The Board shall consist of nine directors.
6. The directors shall be elected by the members from a slate of candidates nominated by the Nominating Committee. No other nominations shall be accepted.
7. The President shall appoint the three members of the Nominating Committee each year.
8. The President shall be elected by the Board.
9. These bylaws may be amended by two thirds of the members present.
`;
const confirmed = ["quorum=15@3", "ordinary=a majority of the votes cast@4"];
const motion = "That the hall be painted";
const people = ["Ann", "Bo", "Cy", "Di", "Ed"].flatMap((first) =>
  ["Lee", "Fox", "Orr", "Poe", "Ray", "Yu"].map((last) => `${first} ${last}`),
);
const codes = /\b[A-Z]{3}\d{3}\b|\b\w+-(by|free)\b|after @|--confirm/;

type Random = (from: number, to: number) => number;

/** By their keys in the file of a meeting, which are also the options of the command line. */
const fields = {
  members: { part: "Votes", label: "Members who may vote", draw: (random: Random) => `${random(100, 250)}` },
  present: { part: "Votes", label: "People in the room", draw: (random: Random) => `${random(18, 24)}` },
  for: { part: "Votes", label: "For", draw: (random: Random) => `${random(6, 11)}` },
  against: { part: "Votes", label: "Against", draw: (random: Random) => `${random(1, 5)}` },
  chair: { part: "Minutes", label: "In the chair", draw: (random: Random) => people[random(0, 29)]! },
  names: { part: "Minutes", label: "Who came", draw: (random: Random) => people.slice(random(0, 3), random(15, 20)).join("\n") },
  apologies: { part: "Minutes", label: "Apologies from", draw: (random: Random) => people.slice(random(16, 24), 26).join("\n") },
};
type Key = keyof typeof fields;
const keys = Object.keys(fields) as Key[];

function seeded(seed: number): Random {
  let state = seed;
  return (from, to) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return from + Math.floor((state / 2 ** 32) * (to - from + 1));
  };
}

const shuffled = <T>(all: T[], random: Random) =>
  all
    .map((one) => ({ one, place: random(0, 9999) }))
    .sort((a, b) => a.place - b.place)
    .map(({ one }) => one);

async function holdMeeting(seed: number, page: Page, visitor: ReturnType<typeof visitorOf>) {
  const { press, drop, follow, findings, confirmChain } = visitor;
  const random = seeded(seed);
  const file = (name: string) => join(`${seed}`, name);
  const typed: Partial<Record<Key, string>> = {};
  /** The options of one command for each entry. */
  const entries: string[][] = [];
  let dateInCure = "";
  let changes = 0;

  async function calm() {
    await page.locator(".meeting > [aria-busy=true], .worksheet[aria-busy=true]").waitFor({ state: "detached" });
    await visitor.settled();
  }

  async function field(key: Key) {
    await page.getByRole("group", { name: "Parts of the meeting" }).getByRole("button", { name: fields[key].part }).click();
    const input = page.getByLabel(fields[key].label, { exact: true });
    await input.evaluate((element) => element.closest("details")?.toggleAttribute("open", true));
    return input;
  }

  function note(key: Key, value: string) {
    typed[key] = value;
    if (key !== "for" && key !== "against") entries.push([`--${key}`, value]);
  }

  async function type(key = keys[random(0, keys.length - 1)]!) {
    const [input, value] = [await field(key), fields[key].draw(random)];
    await input.fill(value);
    note(key, value);
    return input;
  }

  async function enter() {
    await (await type((["members", "present", "chair"] as const)[random(0, 2)])).press("Enter");
  }

  // All that is typed into one field is one step to undo, so another field comes first.
  async function undo() {
    await (await field("chair")).fill(`Chair ${++changes}`);
    note("chair", `Chair ${changes}`);
    await calm();
    await (await field("members")).fill("999");
    await calm();
    await press("Undo");
  }

  // It is dropped at once, while the last thing that was typed may still wait for the engine.
  async function dropList() {
    const [name, came] = [`door-${++changes}.csv`, random(18, 24)];
    const marks = people.map((person, at) => `${person},${at < came ? "yes" : at < 27 ? "apologies" : "no"}`);
    const text = ["Name,Present", ...marks].join("\n");
    const listed = {
      members: "30",
      present: `${came}`,
      names: people.slice(0, came).join("\n"),
      apologies: people.slice(came, 27).join("\n"),
    };
    writeFileSync(join(folder, file(name)), text);
    await type((["members", "present", "names", "apologies"] as const)[random(0, 3)]);
    await drop(name, text);
    entries.push(["--list", file(name)]);
    for (const [key, value] of Object.entries(listed) as [Key, string][]) {
      if ((typed[key] ?? value) === value) continue;
      await page.getByRole("dialog").getByText(`For "${key}"`).waitFor();
      const keepsOwn = random(0, 2) > 0;
      await press(keepsOwn ? "Keep mine" : "Take the list's");
      if (!keepsOwn) note(key, value);
    }
    await page.locator(".attendance h2", { hasText: `${typed.present ?? came} present` }).waitFor();
  }

  async function openWorksheet() {
    await findings();
    await press("Break it");
    await page.locator(".worksheet[aria-busy=false]").waitFor();
    const input = page.locator(".worksheet").getByLabel("The transition");
    await input.evaluate((element) => element.closest("details")?.toggleAttribute("open", true));
    assert.ok((await input.inputValue()).includes(dateInCure), `seed ${seed}: the worksheet has lost "${dateInCure}"`);
    dateInCure = `${++changes} May 2030`;
    await input.fill(`Present terms end on ${dateInCure}.`);
    await calm();
  }

  async function newVersion() {
    await follow("Overview");
    await page.getByText("Drop more files").waitFor();
    await drop(`singers-${++changes}.md`, rules.replace("green", `green no. ${changes}`));
    await press("Yes, a new version");
    await openWorksheet();
    await page.keyboard.press("Escape");
    assert.doesNotMatch((await page.locator("main").textContent())!, codes);
    if (random(0, 1) === 1) await press("Undo");
    await calm();
    await follow("Meeting");
  }

  async function tryMotion() {
    await follow("Overview");
    await follow("Weak points");
    await openWorksheet();
    await press("Finish the worksheet");
    await press("Try it on my rules");
    await page.locator("h1", { hasText: "If your motions pass" }).waitFor();
    await calm();
    assert.ok((await page.locator(".clauses-to-check .card").count()) > 0, "the trial asks nothing");
    await confirmChain();
    await press("Stop trying");
    await page.locator(".tried").waitFor({ state: "hidden" });
    assert.match(await page.locator("h1").innerText(), /^There is a circle/);
    await follow("Meeting");
  }

  mkdirSync(join(folder, `${seed}`));
  writeFileSync(join(folder, file("singers.md")), rules);
  await drop("singers.md", rules);
  await findings();
  await drop("singers.answers.yaml", confirmedAnswers(file("singers.md"), ...confirmed));
  await page.locator(".title-bar button:enabled", { hasText: "Undo" }).waitFor();
  await follow("Meeting");
  await page.getByLabel("New items").fill(motion);
  await press("Add to the agenda");
  await page.getByText(`1. ${motion}`).first().waitFor();

  for (const step of shuffled([type, type, type, enter, undo, dropList, dropList, newVersion, newVersion, tryMotion], random)) {
    await step();
    await calm();
    for (const key of keys.filter((one) => one in typed))
      assert.equal(await (await field(key)).inputValue(), typed[key], `seed ${seed}: "${key}" after ${step.name}`);
  }

  for (const key of ["for", "against"] as const) if (!typed[key]) await type(key);
  await field("chair");
  await calm();
  const meeting = ["meeting", file("singers.md"), "--record"];
  for (const options of entries) apparat(...meeting, ...options);
  apparat(...meeting, "--add", motion, "--vote", `1=${typed.for}-${typed.against}`, "--minutes", file("minutes.txt"));
  const printed = readFileSync(join(folder, file("minutes.txt")), "utf8");
  assert.deepEqual(await page.locator(".meeting-paper > *").allTextContents(), printed.split(/\r?\n/).filter(Boolean), `seed ${seed}`);
  assert.match(printed, /The motion was carried/);
}

for (let seed = 1; seed <= Number(process.env.APPARAT_LAWS ?? 1); seed++)
  await visit(await underSharedProgram(), (page: Page, visitor: ReturnType<typeof visitorOf>) => holdMeeting(seed, page, visitor));
