// A visitor comes back with what earlier versions gave them: a document saved in the browser, and links to games.
import assert from "node:assert/strict";
import { onWebHost, projectFile, visit } from "./visitor.mjs";

const released = (name) => projectFile(`tests/Apparat.Tests.System/Released/files/${name}`).toString();
const saved = JSON.parse(released("0.2.0/browser-document.json"));
const games = ["0.2.0", "0.3.0"].map((version) => JSON.parse(released(`${version}/game-link.json`)));

// Runs in the browser, and leaves its database as that version did. JSON could not hold the bytes of the dropped file.
function store([work, text]) {
  for (const { source } of work.versions) source.bytes = new TextEncoder().encode(text).buffer;
  const opening = indexedDB.open("apparat-by-laws");
  opening.onupgradeneeded = () => opening.result.createObjectStore("work").put(work, work.id);
  return new Promise((done) => (opening.onsuccess = () => done(opening.result.close())));
}

// A link holds the option of each dilemma, and the run decides against whom it goes.
const withoutCast = (move) => (move.includes(" You chose ") ? move.replace(/Zinoviev|Kamenev/g, "a rival") : move);

const host = await onWebHost();
// This page has the site's origin, but runs none of its code.
await visit({ ...host, address: `${host.address}other.html` }, async (page, { press, findings }) => {
  await page.evaluate(store, [saved.work, released("choir-amended.md")]);
  await page.goto(host.address + saved.link);
  assert.doesNotMatch((await findings()).join(), /expel/);
  assert.equal(await page.getByLabel("how many?").inputValue(), "64");
  assert.equal(await page.getByLabel("Which law").inputValue(), "roberts-rules");
  assert.match(await page.locator(".reading").textContent(), /your choice.*The President shall be elected by the Members/);

  // The last step was to try a motion against expulsions.
  await press("Undo");
  assert.match((await findings()).join(), /expel/);

  for (const game of games) {
    await page.goto("about:blank");
    await page.goto(host.address + game.link);
    await page.locator(".ending").waitFor();
    // An earlier model played that game. The page says so, and makes the same moves as far as they are still possible.
    await page.getByText("This link comes from another version of Apparat").waitFor();
    const moves = await page.locator(".moves-made li").allTextContents();
    assert.deepEqual(
      moves.map((move) => move.replace(" That was not possible in this run.", "")).map(withoutCast),
      game.ending.filter((line) => line.includes(" You ")).map(withoutCast),
    );
  }
});
