import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AgendaItemView } from "../engine/calls";
import { Attendance } from "./Attendance";
import type { PartProps } from "./fields";
import { AddItems, Note, type ItemProps } from "./Items";
import type { List } from "./list";
import { Mark } from "./Mark";
import { HeadcountQuestion, Objection } from "./Objections";
import { isSame, type At } from "./useAgenda";
import { Vote } from "./Vote";

/** A report has none, unless it got one at the terminal. */
const votesOf = ({ kind, votes }: AgendaItemView, item: number): At[] =>
  kind === "Report" && !votes[0]!.result && !votes[0]!.obstacle
    ? []
    : votes.map((_, before) => ({ item, vote: before + 1 < votes.length ? before + 1 : 0 }));

/** During the meeting: the agenda with its results, and the one vote at hand. */
export function Votes({ agenda, by, list: atTheDoor, onDone }: PartProps & { list: List; onDone(): void }) {
  const { items } = agenda.view;
  const [chosen, setChosen] = useState(0);
  const all = items.map((item, before) => votesOf(item, before + 1));
  const waiting = all.flat().filter((at) => !agenda.voteAt(at)!.result);
  const current = agenda.changing ?? waiting.find(({ item }) => item >= chosen) ?? waiting[0];

  // The focus follows the vote at hand, except at the start of a meeting.
  const list = useRef<HTMLDivElement>(null);
  const hasBegun = chosen > 0 || waiting.length < all.flat().length;
  useLayoutEffect(() => {
    const next = list.current!.querySelector<HTMLElement>(".at-hand h2, .to-minutes");
    if (!hasBegun || !next) return;
    next.focus({ preventScroll: true });
    // An objection to the result that was just recorded stays in sight.
    (list.current!.querySelector(".agenda-item:has(+ .at-hand, + .to-minutes) .objection") ?? next).scrollIntoView();
  }, [current?.item, current?.vote]);

  return (
    <>
      <Attendance agenda={agenda} by={by} list={atTheDoor} />
      <HeadcountQuestion agenda={agenda} />
      <div ref={list}>
        {items.map(({ heading }, before) => {
          const [item, votes] = [before + 1, all[before]!];
          return (
            <section key={item} class={item === current?.item ? "agenda-item card at-hand" : "agenda-item"}>
              <h2 tabIndex={-1}>
                {item}. {heading}
              </h2>
              {votes.length === 0 && <Note agenda={agenda} at={{ item }} />}
              {votes.map((at) =>
                isSame(current, at) ? (
                  <Vote key={`${at.vote} of ${votes.length}`} {...{ agenda, by, at }} />
                ) : (
                  <OtherVote {...{ agenda, at }} onTake={item === current?.item ? undefined : () => setChosen(item)} />
                ),
              )}
            </section>
          );
        })}
        {items.length > 0 && !current && (
          <button class="primary to-minutes" onClick={onDone}>
            Go to the minutes
          </button>
        )}
      </div>
      <details open={items.length === 0}>
        <summary>Add an item</summary>
        <AddItems agenda={agenda} />
      </details>
    </>
  );
}

// While one recorded vote is open, no other is offered, so that Cancel always knows what to put back.
function OtherVote({ agenda, at, onTake }: ItemProps & { onTake?(): void }) {
  const { label, result, marks, isOutdated, objection, mark, ownRoom } = agenda.voteAt(at)!;
  const [action, act] = result ? ["Change", () => agenda.change(at)] : ["Take now", onTake];
  return (
    <div class="taken-vote">
      <span>{result && <b class="recorded">{`${label ? `${label}: ` : ""}${result} ${marks}`.trim()}</b>}</span>
      {act && !agenda.changing && (
        <button class="link" aria-label={`${action}: item ${at.item}${at.vote ? `, ${label ?? `vote ${at.vote}`}` : ""}`} onClick={act}>
          {action}
        </button>
      )}
      {isOutdated && (
        <p>
          <button onClick={() => agenda.apply({ action: "Recount", item: at.item })}>Count it again by today’s rules</button>
        </p>
      )}
      {mark && <Mark mark={mark} onChange={agenda.changing ? undefined : act} />}
      {result && objection && <Objection {...{ agenda, at }} text={objection} />}
      {ownRoom && <p class="hint">{ownRoom}</p>}
    </div>
  );
}
