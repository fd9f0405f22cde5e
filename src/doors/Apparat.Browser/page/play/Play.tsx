import { useLayoutEffect, useState } from "preact/hooks";
import { address, linkTo, useAddress } from "../shell/address";
import { Footer, type Door } from "../shell/Site";
import { pass, startAt } from "./link";
import { Lobby, Notes, OtherGames } from "./Lobby";
import { originAt, ownFiles, useAnswer } from "./origin";
import { Problem, Waiting } from "./parts";
import { Table } from "./Table";

/** The engine is slow the first time it does anything. It plays two rounds while the visitor chooses a chair. */
async function warmUp() {
  const origin = await originAt(address());
  const lobby = await origin("lobby", {});
  const { fromRecord } = startAt(address(), lobby);
  for (const moves of [[], [[pass]], [[pass], [pass]]])
    if (!address().chairs) await origin("game", { game: { luck: 0, chairs: [0], moves, fromRecord, edition: lobby.edition?.name } });
}

export const play: Door = { id: "play", title: "Game", Page: Play, parts: ["history", "explanation"], warmUp };

function Play() {
  const at = useAddress();
  const [filesTaken, setFilesTaken] = useState(0);
  const rules = `${at.scenario} ${at.document} ${at.year} ${filesTaken}`;
  const game = `${rules} ${at.luck} ${at.chairs} ${at.chairs && at.start} ${at.edition?.split("-")[1]}`;
  const { value, problem, isFresh } = useAnswer(rules, async () => {
    const origin = await originAt(at);
    return { origin, lobby: await origin("lobby", {}) };
  });
  useLayoutEffect(() => scrollTo(0, 0), [game]);

  function playFiles() {
    if (at.scenario !== ownFiles) location.hash = linkTo({ page: at.page, scenario: ownFiles });
    setFilesTaken(filesTaken + 1);
  }

  return (
    <>
      <main class="play">
        {!isFresh ? (
          <Waiting>Reading the rules</Waiting>
        ) : !value ? (
          <Problem text={problem!} />
        ) : (
          <>
            {at.chairs ? <Table key={game} at={at} {...value} /> : <Lobby at={at} lobby={value.lobby} />}
            <Notes at={at} lobby={value.lobby} />
          </>
        )}
        {isFresh && (!at.chairs || problem) && <OtherGames at={at} onFiles={playFiles} />}
      </main>
      <Footer />
    </>
  );
}
