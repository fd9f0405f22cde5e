import { useContext, useLayoutEffect, useState } from "preact/hooks";
import type { HallScreen, LastScreen } from "../engine/calls";
import { allPrepared } from "../engine/engine";
import { scenario as explained } from "../explain/explanation";
import { address, linkTo, useAddress, type Address } from "../shell/address";
import { Footer, type Door } from "../shell/Site";
import { About } from "./About";
import { Count } from "./Count";
import { Doubt, Verdict, WhatIf } from "./Ending";
import { longestName, longestReason, packed } from "./keepsake";
import { Kept } from "./Kept";
import { Game } from "./parts";
import { Plan } from "./Plan";
import { joined, useSitting, warmUp } from "./sitting";

const games = allPrepared("chapters");
const gameAt = ({ scenario }: Address) => games.find((game) => game.scenario === scenario) ?? games[0]!;

export const hall: Door = { id: "hall", title: "Hold the office", Page: Hall, parts: ["history"], warmUp: () => warmUp(gameAt(address())) };

function Hall() {
  const at = useAddress();
  const game = gameAt(at);
  const [showsRules, setShowsRules] = useState(false);
  return (
    <Game.Provider value={game}>
      <main class="hall">
        <nav aria-label="This game">
          <i>{game.title}</i>
          <button class="link" onClick={() => setShowsRules(true)}>
            Rules<span class="when-wide"> and sources</span>
          </button>
          {game.scenario === explained && !at.kept && <a href={linkTo({ page: "explain" })}>Skip to the answer</a>}
        </nav>
        {at.kept ? <Kept kept={at.kept} /> : <Sitting key={game.scenario} at={at} />}
        {showsRules && <About onClose={() => setShowsRules(false)} />}
      </main>
      <Footer />
    </Game.Provider>
  );
}

function Sitting({ at }: { at: Address }) {
  const { screen, play, isWaiting, problem, tryAgain } = useSitting(useContext(Game), at.moves);
  const [briefing, setBriefing] = useState<{ chapter: number; isOpen: boolean }>();

  function draw(shown: HallScreen) {
    switch (shown.stage) {
      case "plan": {
        const { chapter, made } = shown;
        const isBriefing = briefing?.chapter === chapter ? briefing.isOpen : made.length === 0;
        return (
          <Plan
            key={chapter}
            screen={shown}
            play={play}
            isBriefing={isBriefing}
            setBriefing={(isOpen) => setBriefing({ chapter, isOpen })}
          />
        );
      }
      case "count":
        return <Count key={joined(shown.moves)} screen={shown} guess={at.guess} play={play} />;
      case "whatIf":
        return <WhatIf screen={shown} play={play} />;
      case "doubt":
        return <Doubt screen={shown} play={play} />;
      case "verdict":
        return <Verdict screen={shown} at={at} play={play} />;
      case "last":
        return <ToKeepsake screen={shown} at={at} />;
    }
  }

  return (
    <>
      <div role="status">{screen?.notice && <p class="notice">{screen.notice}</p>}</div>
      {screen ? draw(screen) : <h1>Your game is being opened</h1>}
      <div class="floating" role="status">
        {isWaiting && (
          <div class="notice working hall-wait">
            <span>Loading Apparat…</span> <progress aria-label="Progress" />
          </div>
        )}
        {problem && (
          <div class="notice problem">
            <span role="alert">{problem}</span> <button onClick={tryAgain}>Try again</button>
          </div>
        )}
      </div>
    </>
  );
}

/** Goes on to an address that needs no chapters. Back then leads to the screen before this one. */
function ToKeepsake({ screen, at }: { screen: LastScreen; at: Address }) {
  useLayoutEffect(() => {
    const own = { name: at.name?.slice(0, longestName), why: at.why?.slice(0, longestReason) };
    void packed({ ...screen.summary, ...own }).then((kept) => {
      history.replaceState(null, "", linkTo({ ...at, moves: joined(screen.moves.slice(0, -1)) }));
      location.hash = linkTo({ page: hall.id, scenario: at.scenario, kept });
    });
  }, []);
  return null;
}
