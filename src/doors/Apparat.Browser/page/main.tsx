import { render } from "preact";
import { byLaws } from "./by-laws/ByLaws";
import { compare } from "./by-laws/Compare";
import { hasBeenAsked, isNative } from "./engine/engine";
import { startEngine } from "./engine/in-browser";
import { shareAddress } from "./engine/native";
import { keepOffline } from "./engine/offline";
import { explain } from "./explain/door";
import { hall } from "./hall/Hall";
import { meeting } from "./meeting/Meeting";
import { takeOverEarlierDrafts, takeOverEarlierWork } from "./organisation/earlier";
import { overview } from "./organisation/Overview";
import { openStore } from "./organisation/store";
import { play } from "./play/Play";
import { seats } from "./seats/Seats";
import { address } from "./shell/address";
import { home } from "./shell/Home";
import { doorAt, Site, type Door } from "./shell/Site";
import { votes } from "./votes/Votes";

const doors = { home, organisation: [overview, byLaws, meeting, seats, votes, compare], stalin: [hall, explain, play] };
const openDoor = () => doorAt(doors, address());

void start();

async function start() {
  if (isNative) shareAddress();
  await openStore();
  // A browser that refuses storage has no earlier work.
  await takeOverEarlierWork().catch(() => {});
  await takeOverEarlierDrafts().catch(() => {});
  render(<Site doors={doors} />, document.getElementById("page")!);
  // After the first picture. Nothing depends on this: a call loads the engine itself, and says so if it cannot.
  requestAnimationFrame(() => setTimeout(() => prepare().catch(() => {})));
}

async function prepare() {
  addEventListener("hashchange", () => prepareOpenDoor().catch(() => {}));
  // What is typed will need the engine.
  addEventListener("focusin", ({ target }) => (target as Element).matches("input:not([type]), textarea") && loadEngine().catch(() => {}));
  // These pages come with their results, so a visitor who only reads them downloads no engine.
  if ([home, hall, explain].includes(openDoor())) await firstOf("pointerdown", "keydown", "dragenter", "drop", "hashchange");
  await prepareOpenDoor();
}

const firstOf = (...events: string[]) =>
  Promise.race(events.map((event) => new Promise((seen) => addEventListener(event, seen, { once: true }))));

async function prepareOpenDoor() {
  const door = openDoor();
  const needsEngine = !hasItsResults(door);
  if (needsEngine) await loadEngine();
  await Promise.all([needsEngine && !hasBeenAsked() && door.warmUp?.(), isNative || keepOffline(door.parts)]);
}

const loadEngine = async () => isNative || startEngine(openDoor().parts);

/** They came with the site, or are kept in this browser. */
const hasItsResults = (door: Door) => door === home || door === explain || (door !== play && !!address().document);
