// The sizes, terms and majorities that belong to an arrow.
import type { ChainAnswer, ChainLink, YearFigure } from "../engine/calls";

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
      .filter(({ text }) => text)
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
          placeholder={figure.value ? `${figure.value}${figure.isAssumed ? " (assumed)" : ""}` : "not stated"}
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
