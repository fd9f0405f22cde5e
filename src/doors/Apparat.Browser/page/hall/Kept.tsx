import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { CopyButton } from "../by-laws/CopyButton";
import { allPrepared } from "../engine/engine";
import { scenario as explained } from "../explain/explanation";
import { linkTo } from "../shell/address";
import { download } from "../shell/files";
import { asPng } from "../shell/png";
import { keepsakeIn, type Keepsake } from "./keepsake";
import { Game, Heading } from "./parts";
import { Picture } from "./Picture";

/** The last page of a game. All that the player did comes from the link, and nothing from the engine. */
export function Kept({ kept }: { kept: string }) {
  const game = useContext(Game);
  const [{ keepsake, problem }, setOpened] = useState<{ keepsake?: Keepsake; problem?: string }>({});
  const picture = useRef<SVGSVGElement>(null);
  useEffect(() => {
    keepsakeIn(kept).then(
      (found) => setOpened({ keepsake: found }),
      ({ message }: Error) => setOpened({ problem: message }),
    );
  }, [kept]);
  const save = async () => download("my-game.png", await asPng(new XMLSerializer().serializeToString(picture.current!)));

  return (
    <div class="hall-kept">
      <Heading above="The end">What you did</Heading>
      <section aria-label="Your picture">
        {problem && <p role="alert">{problem}</p>}
        {keepsake && (
          <>
            <Picture keepsake={keepsake} svg={picture} />
            <div class="actions">
              <button onClick={save}>Save the picture</button>
              <CopyButton label="Copy the link" text={location.href} />
            </div>
            <p class="hint">The address of this page holds your moves, counts and verdict.</p>
          </>
        )}
      </section>
      <section class="hall-onward" aria-label="What next">
        {game.ourVerdict && (
          <details>
            <summary>Compare with our verdict</summary>
            <p class="says">{game.ourVerdict}</p>
          </details>
        )}
        {game.scenario === explained && (
          <>
            <Onward to={linkTo({ page: "explain" })} name="Read the whole answer" says="The evidence, clash by clash." />
            <Onward
              to={linkTo({ page: "explain", part: "watch" })}
              name="Watch the moving picture"
              says="A simulated party, with the job and without."
            />
          </>
        )}
        <Onward to={linkTo({ page: "organisation" })} name="Could it happen to us?" says="Who chooses the people who choose your chair?" />
        {allPrepared("chapters").map((one) => (
          <a key={one.scenario} href={linkTo({ page: "hall", scenario: one.scenario })}>
            {one === game ? "Play again" : `Play “${one.title}”`}
          </a>
        ))}
      </section>
    </div>
  );
}

const Onward = ({ to, name, says }: { to: string; name: string; says: string }) => (
  <p>
    <a class="door" href={to}>
      {name}
    </a>
    <span class="hint">{says}</span>
  </p>
);
