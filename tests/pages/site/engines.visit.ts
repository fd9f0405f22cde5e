// Each call of the page is made in WebAssembly, and gets the reply of the program. So other visits may use the quicker program.
// It prints the seconds of each. DOCUMENT names by-laws in Markdown or plain text to use beside the made-up ones.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import type { Reply } from "../../../src/doors/Apparat.Browser/page/engine/calls.ts";
import { onWebHost, projectFile, replyOf, rowingClub, underSharedProgram, visit, type visitorOf } from "./visitor.mjs";

type Ask = (call: string, details: object) => Promise<Reply>;

const clockOfCalendar = /(DTSTAMP|SEQUENCE):\w+/g;
const today = "2027-01-10";
const scenario = "history/bolshevik-party";
const choices = { readings: {}, sizes: {}, motions: [] };
const workbook = projectFile("tests/Apparat.Tests.Seats/Recounting/council.xlsx");
const base64 = (content: string | Buffer) => Buffer.from(content).toString("base64");
const sent = (name: string, text: string) => ({ id: `engines ${name}`, name, bytes: base64(text) });

const guild = `# Bylaws of the Kiln Guild

1. Any adult may become a member by paying the dues. The annual meeting of the members is held in May.
2. The affairs of the Guild shall be managed by a Board of five to nine directors.
3. The directors shall be elected by the Board. Each director shall serve for a term of three years.
4. These Bylaws may be amended by a majority of the Board.
`;
const edits = [
  { action: "Set", item: 0, vote: 0, fields: { day: "2027-04-20", members: "60", present: "30" } },
  { action: "Add", item: 0, vote: 0, text: "Amend rule 2" },
  { action: "Set", item: 1, vote: 0, text: "carried 20-10" },
  { action: "RecordAll", item: 0, vote: 0 },
];
const board = {
  name: "board.csv",
  bytes: base64("Name,Appointed by,Term ends\nAda,Imrie,2044-06-30\nBo,Holt,2041-06-30\nCy,Holt,2042-06-30\nDi,Members,2043-06-30"),
  leaders: {},
  form: { succeeds: ["Holt"], reading: [], usesByLaws: true, today },
  isForSaving: false,
};

/** Has both engines read a document, and gives the way to ask them about it. */
async function open(ask: Ask, name: string, text: string): Promise<Ask> {
  const document = sent(name, text);
  await ask("read", { document, choices, today });
  return (call, details) => ask(call, { document: { id: document.id, name }, choices, today, ...details });
}

async function askOnAnyDocument(ask: Ask, name: string, text: string) {
  const document = await open(ask, name, text);
  await document("firstClauses", {});
  await document("check", {});
  await document("ask", { question: "An amendment got 9 for, 5 against and 4 abstentions. Did it pass?" });
  await document("ask", { form: { kind: "Steps", forum: "Members", numbers: [], matter: "amend", meeting: "2027-03-15" } });
  await document("answers", { change: { rule: { id: "quorum", words: "8" } } });
  await document("meeting", { edits, paper: "Minutes" });
  const proposed = sent(`proposed ${name}`, text.replace("majority", "two-thirds majority"));
  await ask("changes", { current: sent(name, text), currentChoices: choices, document: proposed, choices, today });
}

async function askOnByLaws(ask: Ask) {
  await askOnAnyDocument(ask, "club.md", rowingClub);
  if (process.env.DOCUMENT) await askOnAnyDocument(ask, "own.md", readFileSync(process.env.DOCUMENT, "utf8"));

  const club = await open(ask, "club.md", rowingClub);
  const { download } = await club("download", { kind: "Request" });
  const rows = ["BODY members = Members [13]", "BODY board = Committee [12]", "seats: 7 [12]", "filled: 7 by members [13]", "END"];
  const read = await club("answers", { change: { reply: [/RULEBOOK \w+/.exec(download!)![0], ...rows].join("\n") } });
  await club("check", { choices: { ...choices, answers: read.answers!.file } });

  const answers = projectFile("scenarios/by-laws/rowing-club.answers.yaml").toString();
  const confirmed = { choices: { ...choices, answers } };
  const { check } = await club("check", confirmed);
  await club("motions", { ...confirmed, finding: check!.findings[0]!.key });
  await club("meeting", { ...confirmed, edits, paper: "Sheet" });

  const circle = await open(ask, "guild.md", guild);
  await circle("worksheet", { work: { cure: "", slots: {}, strikes: {}, texts: {}, added: [] }, isFinished: false });
  const slots = { seats: "seven", removal: "two thirds of the votes cast", date: "30 April 2027" };
  await circle("worksheet", { work: { cure: "members-elect", slots, strikes: {}, texts: {}, added: [] }, isFinished: true });
  const resolution = sent("resolution.txt", 'In section 3, strike "by the Board" and insert "by the members".');
  await ask("changes", { current: sent("guild.md", guild), currentChoices: choices, document: resolution, choices, today });
}

async function askOnLists(ask: Ask) {
  await ask("fileKind", { name: board.name, bytes: board.bytes });
  await ask("seats", { ...board, isForSaving: true, remedy: "Each seat is elected as its term ends" });
  const guildOf = await open(ask, "guild.md", guild);
  await guildOf("seatsWithRules", { list: board });
  await ask("attendance", { name: "door.csv", bytes: base64("Name,Present\nAda,yes\nBo,no\nCy,yes"), answers: [] });
}

async function askOnWorkbook(ask: Ask) {
  const blank = { since: "", sheet: "", dates: "", majority: "", castingVote: "", holder: "", presume: "", columns: {} };
  const options = { ...blank, sides: { 0: "against", 1: "for" }, appointers: { Dee: "Mayor" }, by: ["Mayor"] };
  await ask("recount", { files: { "council.xlsx": base64(workbook) }, options });
}

async function askOnHistory(ask: Ask) {
  const moves = ["appoint Mikoyan to North Caucasus", "vote", "next", "deal Zinoviev", "vote", "next", "real"];
  await ask("hall", { scenario, moves });
  await ask("askRecord", { scenario, line: "When was Trotsky expelled?" });
  await ask("essay", { scenario, name: "essay.txt", bytes: base64(projectFile("tests/Cases/essay.txt")) });
  const change = { scenario, seed: 1922, choice: { question: "What if Stalin could not appoint officials?" }, isEarlier: false };
  await ask("pair", { ...change, run: 5 });
  await ask("fates", { ...change, from: 0, runs: 1 });

  const garden = await open(ask, "garden.md", projectFile("scenarios/by-laws/garden-society.md").toString());
  await garden("draft", { inner: { call: "lobby", scenario: "" } });
  const start = { luck: 5497, chairs: [0], moves: [], fromRecord: true, isOld: false };
  const game = { ...start, moves: [["preempt"], ["staff"]] };
  await ask("rehearsal", { scenario, game: start });
  await ask("game", { scenario, game });
  await ask("voters", { scenario, game, vote: 0 });
  await ask("otherwise", { scenario, game });
  await ask("replays", { scenario, game, count: 1 });
}

/** Runs in the page. The worker that next gets a call is the engine, and `replyOfEngine` then asks it directly. */
function catchEngine() {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (this: Worker, ...message: [unknown]) {
    const replyOfEngine = (call: string) =>
      new Promise((resolve, reject) => {
        this.onmessage = ({ data }) => typeof data === "number" || (data.lacks ? reject(new Error(data.lacks)) : resolve(data));
        this.onerror = ({ message }) => reject(new Error(message));
        post.call(this, call);
      });
    if (typeof message[0] === "string") Object.assign(window, { replyOfEngine });
    post.apply(this, message);
  };
}

async function timed(answer: Promise<string | undefined>) {
  const start = performance.now();
  const reply: Reply = JSON.parse((await answer)!.replaceAll(clockOfCalendar, ""));
  return { reply, seconds: ((performance.now() - start) / 1000).toFixed(1) };
}

const program = await underSharedProgram();
const made = new Set<string>();
await visit(await onWebHost(), async (page: Page, { drop, findings, settled }: ReturnType<typeof visitorOf>) => {
  async function ask(call: string, details: object) {
    const request = JSON.stringify({ call, ...details });
    const [inBrowser, ofProgram] = await Promise.all([
      timed(page.evaluate<string>(`replyOfEngine(${JSON.stringify(request)})`)),
      timed(replyOf(program, request)),
    ]);
    console.log(`${call}: ${inBrowser.seconds} s in WebAssembly, ${ofProgram.seconds} s in the program`);
    assert.deepEqual([call, inBrowser.reply.problem, inBrowser.reply.needsBytes], [call, undefined, undefined]);
    assert.deepEqual(inBrowser.reply, ofProgram.reply);
    made.add(call);
    return inBrowser.reply;
  }

  // The core alone must do for by-laws: a library that is missing fails the call.
  await page.evaluate(catchEngine);
  await drop("guild.md", guild);
  await findings();
  await askOnByLaws(ask);

  // A list has the page load the part for history, and a workbook that for other formats too.
  await drop(board.name, Buffer.from(board.bytes, "base64"));
  await page.waitForURL(/page=seats/);
  await page.getByText("Holt").first().waitFor({ state: "attached" });
  await settled();
  await askOnLists(ask);
  await askOnHistory(ask);

  await drop("council.xlsx", workbook);
  await page.getByText("council.xlsx has lists of people").waitFor();
  await askOnWorkbook(ask);
});

// The build answers some calls once, outside a browser.
const prepared: { call: string }[] = JSON.parse(projectFile("scenarios/site.json").toString());
const all = projectFile("src/doors/Apparat.Browser/page/engine/calls.ts")
  .toString()
  .matchAll(/\{ call: "(\w+)" \}/g);
assert.deepEqual(made.union(new Set(prepared.map(({ call }) => call))), new Set(all.map(([, call]) => call)));
