// Every form of the site is filled in, and mostly not sent. Each entry is there after the browser is killed, and in a saved copy.
import assert from "node:assert/strict";
import { underSharedProgram, visitUntilKilled } from "./visitor.mjs";

const rules = `# Bylaws of the Kiln Guild

1. Any adult may become a member by paying the dues. The annual meeting of the members is held in May.
2. The affairs of the Guild shall be managed by a Board of seven directors.
3. The directors shall be elected by the Board. Each director shall serve for a term of three years.
4. Any director may be removed, with or without cause, by two thirds of the Board.
5. The quorum at a meeting of the members is ten members.
6. These Bylaws may be amended by a majority of the Board.
`;
const unfinished = "The president appoints some directors. The members elect the other directors. The board elects the president.";
const board = "Name,Appointed by,Term ends\nAda Fenn,Imrie,2044-06-30\nBo Garth,Holt,2041-06-30\nCy Lowe,Holt,2042-06-30\n";
const votes = "Motion,Date,Ann,Bob,Dee\nSell the hall,2023-06-12,Yes,No,Yes\nAudit the mayor,2023-07-10,No,Yes,No\n";

const program = await underSharedProgram();

/** Each form with the steps that open it, and its entries by their labels. */
function formsOf(page, { press, findings, rules: turnToRules }, { guild, sketch, open }) {
  async function go(to) {
    await page.goto("about:blank");
    await page.goto(`${program.address}#${new URLSearchParams(to)}`);
    await page.locator("html:has(main):not([data-saving], :has(.working))").waitFor();
  }
  const unfold = (words) =>
    page
      .locator("summary", { hasText: words })
      .first()
      .evaluate((summary) => (summary.parentNode.open = true));
  const click = (name) => page.getByRole("button", { name }).first().click();
  const inTurn =
    (...steps) =>
    async () => {
      for (const step of steps) await (typeof step === "function" ? step() : go(step));
    };

  return [
    [inTurn({}), { "Two sentences are enough": "The Reeve names the wardens." }],
    [inTurn({ page: "compare" }), { "Or paste the current rules": "The members elect the board. The board elects the chair." }],
    [inTurn(() => press("Next")), { "Or paste the proposal": "The chair appoints the board." }],
    [inTurn({ page: "explain" }), { "Put a question to the record": "Who was Uglanov" }],
    [inTurn({ page: "explain", part: "record" }), { "Search, or check a claim": "Kamenev" }],
    [inTurn({ page: "explain", part: "what-if" }), { "Or ask your own": "What if Trotsky" }],
    [inTurn({ page: "explain", part: "essay" }), { "Paste your essay": "Was it luck? “Hardly”, <b>I</b> think." }],
    [inTurn({ page: "play", players: "class", luck: 7, chairs: 0 }), { "Hands for": "9" }],
    [inTurn({ page: "seats", list: "sailing-club" }), { "Source of the list": "The harbour master" }],

    [inTurn({ page: "organisation", document: guild }), { "Or paste the text": "Standing orders, to come" }],
    [inTurn(() => press("Rename")), { "Its name": "The Potters’ Guild" }],
    [
      inTurn({ document: guild, fix: "chain" }, () => unfold("Change a name, a figure")),
      { "Votes needed to remove": "three quarters", "The transition": "It holds from May." },
    ],
    [inTurn({ document: guild }, () => click("Add an arrow")), { "To whom": "Glaze Panel", "Seats, if not all": "2" }],
    [inTurn(() => click("Change the governing body")), { "Start from this body": "Wardens" }],
    [inTurn(() => click(/^Change: /)), { "Seats, if not all": "5" }],
    [inTurn(() => press("chatbot")), { "Paste its whole reply": "RULEBOOK, in part" }],
    [inTurn({ document: guild }, findings), { "Your question": "Can the Board expel me" }],
    [
      inTurn(
        () => page.getByLabel("Your question").focus(),
        () => press("Did it pass?"),
      ),
      { "In favour": "12", Abstaining: "3" },
    ],
    [inTurn(() => unfold("Who fills the seats")), { "Who fills how many seats": "4 by the Reeve" }],
    [inTurn(() => unfold("Your law and your numbers")), { "how many?": "640" }],
    [inTurn({ document: guild }, turnToRules, () => page.locator("#rule-who-is-who").click()), { "main governing body": "Senate" }],
    [
      inTurn(
        () => page.locator("#rule-board_amends").click(),
        () => press("Another answer or clause"),
      ),
      { "A share, such as": "3/4", "Find another": "amended" },
    ],
    [
      inTurn(
        { document: guild },
        findings,
        () => page.getByText("See how each sentence").click(),
        () => page.locator(".sentence", { hasText: "Any adult" }).click(),
        () => unfold("Write the reading yourself"),
      ),
      { "One short rule on each line": "The Board admits members." },
    ],
    [
      inTurn(
        { page: "meeting", document: guild },
        () => press(/^Agenda$/),
        () => unfold("Add a deadline"),
      ),
      { "New items": "Buy a kiln", Secretary: "Zoë", "What it is for": "Glazes", "The rule": "ten days", "Another clause": "May" },
    ],
    [
      inTurn(
        { page: "votes", document: guild },
        () => unfold("Title and source"),
        () => unfold("Who appointed whom"),
      ),
      { "Source of the votes": "The clerk", Dee: "Ann" },
    ],
    [inTurn({ page: "seats", document: guild }), { "Appointed by, line 3": "Imrie" }],
    [inTurn({ page: "seats", document: guild }), { "Name of the body, for the chart": "Kiln board" }],
    // The engine refuses this number, so it is in no meeting's file.
    [inTurn({ page: "meeting", document: guild }, () => press(/^Votes$/)), { "People in the room": "17 or so" }],

    [inTurn({ document: sketch }), { "Your rules": "The chair appoints the board. And so", "Board: number of seats": "8" }],
    [inTurn({ document: sketch }, () => click("Add an arrow")), { "To whom": "Treasurer" }],
    [inTurn({ document: open }), { "Another answer": "The Council elects" }],
  ];
}

const fieldOf = (page, label) => page.locator(":is(input, textarea):visible").and(page.getByLabel(label)).first();
const openId = (page) => new URLSearchParams(new URL(page.url()).hash.slice(1)).get("document");

async function findEveryEntry(page, visitor, ids) {
  await page.setViewportSize({ width: 1280, height: 860 });
  for (const [open, entries] of formsOf(page, visitor, ids)) {
    await open();
    for (const [label, text] of Object.entries(entries)) assert.equal(await fieldOf(page, label).inputValue(), text, label);
  }
}

const ids = {};

await visitUntilKilled(program, async (page, visitor) => {
  const { drop, follow, press, findings } = visitor;
  await page.setViewportSize({ width: 1280, height: 860 });
  await page.getByLabel("Two sentences are enough").fill("The chair appoints the board. The board elects the chair.");
  await press("Look for a circle");
  await findings();
  ids.sketch = openId(page);
  for (const [name, text] of Object.entries({ open: unfinished, guild: rules })) {
    await drop(`${name}.txt`, text);
    await page.locator(".title-bar", { hasText: `${name}.txt` }).waitFor();
    ids[name] = openId(page);
  }
  for (const [name, content, shown] of [
    ["board.csv", board, ".appointers"],
    ["votes.csv", votes, ".verdict"],
  ]) {
    await follow("Overview");
    await page.getByText("Drop more files").waitFor();
    await drop(name, content);
    await page.locator(shown).waitFor();
  }

  for (const [open, entries] of formsOf(page, visitor, ids)) {
    await open();
    for (const [label, text] of Object.entries(entries)) await fieldOf(page, label).fill(text);
    await page.locator("html:not([data-saving])").waitFor();
  }
  assert.deepEqual(await page.evaluate(() => [...Object.keys(sessionStorage), ...Object.keys(localStorage)]), []);
});

await visitUntilKilled(program, async (page, visitor) => {
  const { drop, press, download } = visitor;
  await findEveryEntry(page, visitor, ids);

  const copies = {};
  for (const [name, id] of Object.entries(ids)) {
    await page.goto(`${program.address}#page=organisation&document=${id}`);
    await page.getByText("Drop more files").waitFor();
    copies[name] = await download("Save a copy", null);
  }
  await press("Clear all my work");
  await Promise.all([page.waitForEvent("load"), press("Clear everything")]);
  assert.equal(await page.getByLabel("Two sentences are enough").inputValue(), "");

  for (const [name, copy] of Object.entries(copies)) {
    const before = page.url();
    await drop("copy.zip", copy);
    await page.waitForURL((url) => url.href !== before);
    await page.locator("html:not([data-saving]) .start .tasks").waitFor();
    ids[name] = openId(page);
  }
  await findEveryEntry(page, visitor, ids);
});
