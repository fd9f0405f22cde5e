import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Attendance } from "./Attendance";
import type { PartProps } from "./fields";
import { AddItems } from "./Items";
import { Vote } from "./Vote";

/** During the meeting: the agenda with its results, and the one vote at hand. */
export function Votes({ agenda, by, id, onDone }: PartProps & { id: string; onDone(): void }) {
  const { items } = agenda.view;
  const [chosen, setChosen] = useState(0);
  const waiting = items.flatMap(({ open }, at) => (open ? [at + 1] : []));
  const current = waiting.find((item) => item >= chosen) ?? waiting[0];

  // The focus follows the vote at hand, except at the start of a meeting.
  const list = useRef<HTMLDivElement>(null);
  const hasBegun = chosen > 0 || waiting.length < items.length;
  useLayoutEffect(() => {
    const next = list.current!.querySelector<HTMLElement>(".at-hand h2, .to-minutes");
    if (!hasBegun || !next) return;
    next.focus({ preventScroll: true });
    next.scrollIntoView();
  }, [current]);

  async function open(item: number) {
    if (waiting.includes(item) || (await agenda.apply({ action: "Change", item }))) setChosen(item);
  }

  return (
    <>
      <Attendance agenda={agenda} by={by} />
      <div ref={list}>
        {items.map(({ heading, result, remark }, at) => {
          const [item, action] = [at + 1, result ? "Change" : "Take now"];
          return (
            <section key={item} class={item === current ? "agenda-item card at-hand" : "agenda-item"}>
              <h2 tabIndex={-1}>
                {item}. {heading}
              </h2>
              {item === current ? (
                <Vote {...{ agenda, by, item }} />
              ) : (
                <>
                  <button class="link" aria-label={`${action}: item ${item}`} onClick={() => open(item)}>
                    {action}
                  </button>
                  {result && <b class="recorded">{result}</b>}
                  {remark && <p class="hint">{remark}</p>}
                </>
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
        <AddItems agenda={agenda} id={id} />
      </details>
    </>
  );
}
