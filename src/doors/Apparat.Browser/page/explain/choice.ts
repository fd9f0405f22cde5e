// The address holds the change, the run and the month of the moving picture.
import type { ChangeChoice } from "../engine/calls";
import { address, stepToAddress, type Address } from "../shell/address";
import { explanation, scenario } from "./explanation";

const { months } = explanation.watch.view.stage;

export const firstRun = explanation.watch.view.pair.left!.run;

/** Version 0.10.0 wrote `luck` for the run, and nothing if it was the one that it showed first. Its addresses play its simulation. */
export const earlier = { firstRun: 966, scenario: `${scenario}/recorded-0.10` };

export const isEarlier = (at: Address) => !at.run && !!(at.luck || at.month || at.if || at.off || at.change);

export function monthIn(id?: string) {
  const month = months.findIndex((one) => one.id === id);
  return month < 0 ? undefined : month;
}

export function runIn(at: Address) {
  const [number = "", first] = isEarlier(at) ? [at.luck, earlier.firstRun] : [at.run, firstRun];
  return /^\d{1,9}$/.test(number) ? Number(number) : first;
}

/** The part of an address that names a run of the simulation which is shown. Every address with a month or a change must have it. */
export const runPart = (at: Address, run = runIn(at)): Address => (isEarlier(at) ? { luck: String(run) } : { run: String(run) });

export function choiceIn(at: Address): ChangeChoice {
  const cardsOff = Number(at.off) & ((1 << explanation.cards.length) - 1);
  if (at.if) return { question: at.if };
  if (cardsOff) return { cardsOff };
  // A month that the scenario lacks is left for the engine to refuse.
  return at.change ? { offer: at.change, from: at.from ? (monthIn(at.from) ?? -1) : explanation.watch.firstFreeMonth } : {};
}

export const isChosen = (at: Address) => Object.keys(choiceIn(at)).length > 0;

export const keyOf = ({ question, cardsOff, offer, from }: ChangeChoice) => JSON.stringify([question, cardsOff, offer, from]);

/** Shows a change, from the month in which it begins. */
export function choose({ question, cardsOff, offer, from }: ChangeChoice) {
  const month = months[from ?? -1]?.id;
  show({ ...runPart(address()), if: question, off: cardsOff ? String(cardsOff) : "", change: offer, from: month, month, step: "" });
}

/** Goes to another pair, and brings the picture into sight. */
export function show(part: Address) {
  stepToAddress(part);
  const picture = document.getElementById("part-watch")!;
  if (picture.getBoundingClientRect().top < 0) picture.scrollIntoView();
}
