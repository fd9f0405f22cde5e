import { useLayoutEffect, useState } from "preact/hooks";

/** What the page shows. It follows the # of the address, which browsers do not send to the host. */
export interface Address {
  /** The id of a door. Without one, it is the review of the document, or else the home page. */
  page?: string;
  part?: string;
  off?: string;
  if?: string;
  /** A change of the moving picture, and the month in which it begins. With `run` and `month`: see explain/choice.ts. */
  change?: string;
  from?: string;
  run?: string;
  /** The step of the story. */
  step?: string;
  month?: string;
  find?: string;
  /** The id of an organisation. */
  document?: string;
  /** Its list of members or of votes, or an example of one. */
  list?: string;
  sentence?: string;
  show?: string;
  fix?: string;
  /** The numbers of a meeting: see meeting/form.ts. */
  form?: string;
  /** The file of a meeting. */
  meeting?: string;
  /** A few rules with their corrections: see sketch/link.ts. */
  sketch?: string;
  // The hall: see hall/sitting.ts and hall/keepsake.ts. It also has `scenario` and `moves`.
  guess?: string;
  why?: string;
  name?: string;
  kept?: string;
  // The long game: see play/link.ts.
  scenario?: string;
  players?: string;
  year?: string;
  start?: string;
  edition?: string;
  luck?: string;
  chairs?: string;
  moves?: string;
  /** Set while the last of the moves is being reported. */
  report?: string;
}

export const address = (): Address => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

export const linkTo = (to: Address) => `#${new URLSearchParams(Object.entries(to).filter(([, value]) => value))}`;

/** Changes a part of the address, without a new step for the Back button. */
export function amendAddress(part: Address) {
  history.replaceState(null, "", linkTo({ ...address(), ...part }));
  dispatchEvent(new Event("hashchange"));
}

/** The same as a step that the Back button undoes. */
export function stepToAddress(part: Address) {
  const link = linkTo({ ...address(), ...part });
  if (link !== location.hash) history.pushState(null, "", link);
  dispatchEvent(new Event("hashchange"));
}

export function useAddress() {
  const [now, setNow] = useState(address);
  useLayoutEffect(() => {
    const follow = () => setNow(address());
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  return now;
}
