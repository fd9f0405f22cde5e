import type { ComponentChildren, FunctionComponent } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { Part } from "../engine/parts";
import { Keeping, SaveCopy, StoreNotices } from "../organisation/Keeping";
import { indexOf, ownOrganisations } from "../organisation/organisation";
import { useStore } from "../organisation/store";
import { linkTo, useAddress, type Address } from "./address";

/** One of the site's pages. */
export interface Door {
  id: string;
  title: string;
  /** Draws a main element and a Footer. */
  Page: FunctionComponent;
  /** Work for the engine while the visitor reads the first picture. */
  warmUp?(): Promise<unknown>;
  /** What it needs of the engine beside the core. */
  parts?: Part[];
}

export interface Doors {
  home: Door;
  organisation: Door[];
  stalin: Door[];
}

/** The review has no id: an address with a document and no page leads to it. */
export function doorAt({ home, organisation, stalin }: Doors, { page = "", document }: Address) {
  return (page || document ? [...organisation, ...stalin].find((door) => door.id === page) : undefined) ?? home;
}

export function Site({ doors }: { doors: Doors }) {
  const at = useAddress();
  const open = doorAt(doors, at);
  useLayoutEffect(() => {
    document.title = `${open.title} · Apparat`;
    scrollTo(0, 0);
  }, [open]);
  return (
    <>
      <Header doors={doors} open={open} at={at} />
      <open.Page />
    </>
  );
}

function Header({ doors, open, at }: { doors: Doors; open: Door; at: Address }) {
  useStore();
  const isOurs = doors.organisation.includes(open);
  const id = isOurs && indexOf(at.document) ? at.document : undefined;
  return (
    <>
      <header class="masthead">
        <a href="#" class="brand">
          <img src="apparat.svg" alt="" width="28" height="28" /> Apparat
        </a>
        <nav aria-label="Pages">
          <a href={linkTo({ page: "explain" })} aria-current={doors.stalin.includes(open) || undefined}>
            Stalin
          </a>
          <a href={linkTo({ page: "organisation", document: id ?? ownOrganisations()[0]?.id })} aria-current={isOurs || undefined}>
            Your organisation
          </a>
        </nav>
      </header>
      {id && <Jobs id={id} open={open} />}
      <StoreNotices isAtWork={!!id} />
    </>
  );
}

/** Each with the ids of its pages. */
const jobs = { Overview: ["organisation"], "By-laws": [""], Seats: ["seats", "votes"], Meeting: ["meeting"] };

const Jobs = ({ id, open }: { id: string; open: Door }) => (
  <nav class="jobs" aria-label="Your organisation">
    {Object.entries(jobs).map(([name, pages]) => (
      <a key={name} href={linkTo({ page: pages[0], document: id })} aria-current={pages.includes(open.id) ? "page" : undefined}>
        {name}
      </a>
    ))}
    <SaveCopy id={id} />
  </nav>
);

export const Footer = ({ children }: { children?: ComponentChildren }) => (
  <footer>
    <Keeping />
    {children}
    <a href="apparat-licences.txt">Licences</a>
  </footer>
);
