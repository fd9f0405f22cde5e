// The script of a saved page. It plays the one pair that the page holds. After a change, run "npm run saved-page".
import { render } from "preact";
import { useState } from "preact/hooks";
import type { WatchView } from "../engine/calls";
import { usePlayer } from "./usePlayer";
import { Watch } from "./Watch";

const view: WatchView = JSON.parse(document.getElementById("watch-view")!.textContent);

function SavedWatch() {
  const { change, left, right } = view.pair;
  const player = usePlayer(view.stage.months.length, [left!, right!]);
  const [shownSide, onFlip] = useState(0);
  const tallies = [view.fates[change.before!], view.fates[change.after!]];
  return <Watch {...{ view, player, change, left, right, tallies, shownSide, onFlip }} origin={view.picked} />;
}

render(<SavedWatch />, document.getElementById("part-watch")!);
