// A visitor comes back with what earlier versions gave them: a document saved in the browser, and links to games.
import assert from "node:assert/strict";
import { strFromU8, unzipSync } from "fflate";
import { onWebHostWithQuickEngine, projectFile, visit } from "./visitor.mjs";

const released = (name) => projectFile(`tests/Apparat.Tests.System/Released/files/${name}`).toString();
const saved = JSON.parse(released("0.2.0/browser-document.json"));
// Two files, a confirmed rule, and another that was undone.
const withAnswers = JSON.parse(released("0.5.0/browser-document.json"));
const games = ["0.2.0", "0.3.0"].map((version) => JSON.parse(released(`${version}/game-link.json`)));

// Runs in the browser, and leaves its database as that version did. JSON could not hold the bytes of the dropped file.
function store([works, text]) {
  for (const { source } of works.flatMap((work) => work.versions))
    for (const file of [source, ...(source.others ?? [])])
      file.bytes = new TextEncoder().encode(typeof file.bytes === "string" ? file.bytes : text).buffer;
  const opening = indexedDB.open("apparat-by-laws");
  opening.onupgradeneeded = () => {
    const table = opening.result.createObjectStore("work");
    for (const work of works) table.put(work, work.id);
  };
  return new Promise((done) => (opening.onsuccess = () => done(opening.result.close())));
}

// A link holds the option of each dilemma, and the run decides against whom it goes.
const withoutCast = (move) => (move.includes(" You chose ") ? move.replace(/Zinoviev|Kamenev/g, "a rival") : move);

const host = await onWebHostWithQuickEngine();
// This page has the site's origin, but runs none of its code.
await visit({ ...host, address: `${host.address}other.html` }, async (page, { press, findings, drop, follow, download }) => {
  await page.evaluate(store, [[saved.work, withAnswers], released("choir-amended.md")]);
  await page.goto(host.address + saved.link);
  assert.doesNotMatch((await findings()).join(), /expel/);
  assert.equal(await page.getByLabel("how many?").inputValue(), "64");
  assert.equal(await page.getByLabel("Which law").inputValue(), "roberts-rules");
  assert.match(await page.locator(".reading").textContent(), /your choice.*The President shall be elected by the Members/);

  // The last step was to try a motion against expulsions.
  await press("Undo");
  assert.match((await findings()).join(), /expel/);

  await page.goto(`${host.address}#document=${withAnswers.id}`);
  await page.locator(".title-bar", { hasText: "choir.md with orders.txt" }).waitFor();
  await findings();
  await press("Rules on one page");
  await page.locator("[data-certainty=confirmed] #rule-proxies").waitFor();
  await press("Redo");
  await page.locator("[data-certainty=confirmed] #rule-expelled_by").waitFor();

  for (const game of games) {
    await page.goto("about:blank");
    await page.goto(host.address + game.link);

    // An earlier model played that game. The page says so, and lists every move, played or not.
    await page.getByText("This link comes from another version of Apparat").waitFor();
    const moves = await page.locator(".moves-made li").allTextContents();
    assert.deepEqual(
      moves.map((move) => move.replace(" That was not possible in this run.", "").replace(" Not played.", "")).map(withoutCast),
      game.ending.filter((line) => line.includes(" You ")).map(withoutCast),
    );
  }

  // Play stops at the first move that no longer fits, and nothing is played for the visitor.
  const unfinished = "#page=play&start=record&edition=4&luck=5497&chairs=0&moves=preempt-conform-nep";
  await page.goto(host.address + unfinished);
  await page.getByText("Defend the NEP").first().waitFor();
  await page.getByText("October 1924 · Round 2 of 7").waitFor();
  assert.equal(await page.getByText("Not played.").count(), 2);
  assert.equal(new URL(page.url()).hash, unfinished);
  await page.locator(".chooser li button").last().click();
  await page.locator(".really").waitFor();
  assert.match(page.url(), /edition=6&.*moves=preempt-staff&report=open$/);

  // A link without a named edition shows what it showed.
  const { link, shown } = JSON.parse(released("0.4.0/game-link.json"));
  await page.goto(host.address + link);
  await page.getByText("How do you prepare for it?").waitFor();
  const text = await page.locator("main").innerText();
  assert.deepEqual(
    shown.filter((line) => !text.includes(line)),
    [],
  );
  assert.doesNotMatch(text, /another version|edition/);

  const classroom = JSON.parse(released("0.5.0/game-link.json"));
  await page.goto(host.address + classroom.link);
  await page.getByText("How do you answer?").waitFor();
  const round = await page.locator("main").innerText();
  // The label of the edition is no part of the game, and may be reworded.
  assert.deepEqual(
    classroom.shown.filter((line) => !round.includes(line.replace(/^(Classroom edition\.).*/, "$1"))),
    [],
  );

  const [sketch, headline] = released("0.8.0/sketch-link.txt").split("\n");
  await page.goto("about:blank");
  await page.goto(host.address + sketch);
  await page.getByText(headline).first().waitFor();
  await page.goto("about:blank");
  await page.goto(host.address + released("0.10.0/sketch-link.txt").trim());
  await findings();

  // A copy with a worksheet and a half-filled form gives both back.
  const copy = projectFile("tests/Apparat.Tests.System/Released/files/0.10.0/saved-copy.zip");
  await page.goto(host.address);
  await drop("copy.zip", copy);
  // The home page has such a link too, to the organisation before this one.
  await page.waitForURL(/page=organisation/);
  await page.getByText("Review choir.docx").waitFor();
  await follow("Weak points");
  await findings();
  const draftsIn = (zip) => JSON.parse(strFromU8(unzipSync(zip)["drafts.json"]));
  assert.deepEqual(draftsIn(await download("Save a copy", null)), draftsIn(copy));
  await press("Break it");
  await page.locator(".worksheet[aria-busy=false]").waitFor();
  assert.equal(await page.locator(".worksheet").getByLabel("Date", { exact: true }).inputValue(), "30 April 2027");
  assert.match(await page.getByLabel("It will read").inputValue(), /^A director who misses four meetings/);
});
