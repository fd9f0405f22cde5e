// The sizes, terms and majorities that belong to an arrow.
import type { Settle } from "../by-laws/settle";
import type { ChainAnswer, ChainLink, YearCount, YearFigure } from "../engine/calls";
import { useDraft } from "../shell/draft";

/** Those of the body that it points to. If none points to the holder, theirs go with the body that decides. */
export function figuresAt({ from, to }: ChainLink, { years, links }: ChainAnswer) {
  const standsForHolder = to === years?.body && !links.some((link) => link.to === years.holder);
  return (years?.figures ?? []).filter(
    ({ body, chooser = from }) => (body === to && chooser === from) || (standsForHolder && body === years.holder),
  );
}

export const FigureBadges = ({ figures, holder }: { figures: YearFigure[]; holder?: string }) => (
  <>
    {figures
      .filter(({ text, isMissing }) => text && !isMissing)
      .map(({ body, text, isAssumed }) => (
        <>
          {" "}
          <span class={isAssumed ? "badge figure assumed" : "badge figure"}>
            {body === holder && `${body}: `}
            {text}
            {isAssumed && " (assumed)"}
          </span>
        </>
      ))}
  </>
);

/** What a visitor has typed for each figure, by the start of its answer. */
export type Typed = Record<string, string>;

/** An assumed figure stands in an empty field, so that to type it is to confirm it. */
const stated = ({ isAssumed, value }: YearFigure) => (isAssumed ? "" : value);

export const FigureFields = ({ figures, typed, onInput }: { figures: YearFigure[]; typed: Typed; onInput(typed: Typed): void }) => (
  <div class="arrow-fields">
    {figures.map((figure) => (
      <label key={figure.confirm}>
        {figure.title}
        <input
          class={figure.isAssumed ? "assumed" : undefined}
          maxLength={60}
          spellcheck={false}
          autocomplete="off"
          placeholder={figure.value && !figure.isMissing ? `${figure.value}${figure.isAssumed ? " (assumed)" : ""}` : "not stated"}
          value={typed[figure.confirm] ?? stated(figure)}
          onInput={(event) => onInput({ ...typed, [figure.confirm]: event.currentTarget.value })}
        />
      </label>
    ))}
  </div>
);

/** The changed figures as `--confirm` takes them. A term without a unit is in years. */
export const answersOf = (figures: YearFigure[], typed: Typed) =>
  figures.flatMap((figure) => {
    const words = typed[figure.confirm]?.trim();
    if (!words || words === stated(figure)) return [];
    return `${figure.confirm}${words}${figure.isTerm && /^\d+$/.test(words) ? " years" : ""}`;
  });

/** Asks for the sizes and terms without which no year can be counted. */
export function MissingFigures({ years, onSave }: { years: YearCount; onSave: Settle<string[]> }) {
  const [typed, setTyped, forget] = useDraft<Typed>("missing figures", {});
  const missing = years.figures
    .filter(({ isMissing, isSize, isTerm }) => isMissing && (isSize || isTerm))
    .map((figure) => ({ ...figure, title: `${figure.body}: ${figure.isSize ? "number of seats" : "term in years"}` }));

  async function submit(event: Event) {
    event.preventDefault();
    const answers = answersOf(missing, typed);
    if (answers.length > 0 && (await onSave(answers))) forget();
  }

  return (
    <form aria-label="The missing figures" onSubmit={submit}>
      <p>{years.request}</p>
      <div class="on-screen">
        <FigureFields figures={missing} typed={typed} onInput={setTyped} />
        <p>
          <button>Count the years</button>
        </p>
      </div>
    </form>
  );
}
