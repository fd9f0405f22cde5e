import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Settle } from "../by-laws/settle";
import { excerpts } from "../by-laws/Quote";
import { worksheetKey } from "../cure/work";
import type { ChainLink, ChainView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { Markup } from "../shell/Markup";
import { FigureBadges, figuresAt } from "./figures";
import { ArrowForm, GoverningBodyForm } from "./forms";
import { Mended } from "./Mended";
import { useClock, YearControls, Years } from "./Years";

/** What is being changed, and the button that began it. */
interface Edit {
  of: ChainLink | "new arrow" | "governing body";
  opener: HTMLElement | SVGElement;
}

interface Props {
  chain: ChainView;
  /** A sketch has no sections to amend, so "Break it" shows its mended ring. */
  isSketch: boolean;
  settle: Settle;
  /** What Apparat asks, right below the ring. */
  questions: ComponentChildren;
  /** What follows the sentences. */
  children: ComponentChildren;
}

/** The ring, its years and the sentence behind each arrow. An arrow is chosen in either, and then changed or deleted. */
export function Arrows({ chain: { answer, ring, mended, hasWorksheet }, isSketch, settle, questions, children }: Props) {
  const { links, bodies, years } = answer;
  const clock = useClock(years);
  const [isBroken, setBroken] = useState(false);
  const checked = answer.toCheck[0]?.clauses.map(({ id }) => id) ?? [];
  const [edit, setEdit] = useState<Edit>();
  const [picture, adding] = [useRef<HTMLDivElement>(null), useRef<HTMLButtonElement>(null)];
  const chosen = links.findIndex((link) => link === edit?.of);
  const begin = (of: Edit["of"]) => (event: Event) => setEdit({ of, opener: event.currentTarget as HTMLElement });

  function close() {
    if (!edit) return;
    // A changed chain is drawn again, so the arrow that had the focus may be gone.
    (edit.opener.isConnected ? edit.opener : adding.current!).focus();
    setEdit(undefined);
  }

  function chooseInRing(event: Event) {
    const arrow = (event.target as Element).closest<SVGElement>("[data-arrow]");
    if (!arrow) return;
    event.preventDefault();
    setEdit({ of: links[Number(arrow.dataset.arrow)]!, opener: arrow });
  }

  useLayoutEffect(close, [answer]);
  useLayoutEffect(() => setBroken(false), [mended?.change]);
  useLayoutEffect(() => {
    for (const arrow of picture.current!.querySelectorAll<SVGElement>("[data-arrow]"))
      arrow.ariaExpanded = `${Number(arrow.dataset.arrow) === chosen}`;
  }, [ring, chosen]);

  useLayoutEffect(() => {
    for (const dot of picture.current!.querySelectorAll<SVGElement>("[data-year]"))
      dot.classList.toggle("later", clock.year < clock.last && Number(dot.dataset.year) > clock.year);
  }, [ring, mended, isBroken, clock.year, clock.last]);

  const form = { bodies, onSave: (rows: string[]) => settle({ rows }), onClose: close };
  return (
    <>
      <div
        ref={picture}
        class="rings"
        onClick={chooseInRing}
        onKeyDown={(event) => ["Enter", " "].includes(event.key) && chooseInRing(event)}
      >
        {ring && <Markup html={ring} />}
        {mended && isBroken && <Mended mended={mended} />}
      </div>
      <div class="under-ring">
        {years && <YearControls years={years} clock={clock} />}
        {!isSketch && hasWorksheet && (
          <button class="on-screen" onClick={() => amendAddress({ fix: worksheetKey })}>
            Break it
          </button>
        )}
        {isSketch && mended && (
          <button class="on-screen" aria-pressed={isBroken} onClick={() => setBroken(!isBroken)}>
            Break it
          </button>
        )}
      </div>
      {chosen >= 0 && <ArrowForm key={chosen} link={links[chosen]} figures={figuresAt(links[chosen]!, answer)} {...form} />}
      {questions}
      {years && <Years years={years} hasHeadline={!answer.headline.endsWith(years.headline)} onSave={form.onSave} />}
      <ul class="chain-links">
        {links.map((link) => (
          <Sentence link={link} isQuoted={!link.clauses.every(({ id }) => checked.includes(id))} onChange={begin(link)}>
            <FigureBadges figures={figuresAt(link, answer)} holder={link.to === years?.holder ? undefined : years?.holder} />
          </Sentence>
        ))}
      </ul>
      {children}
      <div class="actions">
        <button ref={adding} aria-expanded={edit?.of === "new arrow"} onClick={begin("new arrow")}>
          Add an arrow
        </button>
        <button aria-expanded={edit?.of === "governing body"} onClick={begin("governing body")}>
          Change the governing body
        </button>
      </div>
      {edit?.of === "new arrow" && <ArrowForm {...form} />}
      {edit?.of === "governing body" && <GoverningBodyForm {...form} />}
    </>
  );
}

const Sentence = ({
  link: { from, does, to, clauses, mark },
  isQuoted,
  onChange,
  children,
}: {
  link: ChainLink;
  isQuoted: boolean;
  onChange(event: Event): void;
  children: ComponentChildren;
}) => (
  <li>
    <span>
      <b>{from}</b> {does} <b>{to}</b> {mark && <span class="badge">{mark}</span>}
      {children}
    </span>
    <button class="link on-screen" aria-label={`Change: ${from} ${does} ${to}`} onClick={onChange}>
      Change
    </button>
    {isQuoted && excerpts(clauses)}
  </li>
);
