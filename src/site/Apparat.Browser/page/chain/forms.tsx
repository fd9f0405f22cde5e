// The forms that correct a chain. Each gives its answers as `--confirm` takes them.
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { excerpts } from "../by-laws/Quote";
import type { ChainLink, LinkKind, YearFigure } from "../engine/calls";
import { answersOf, FigureFields, type Typed } from "./figures";

const deeds: Record<LinkKind, string> = {
  Chooses: "elects or appoints",
  Nominates: "alone nominates",
  Vets: "can bar candidates for",
  Replaces: "can remove and replace",
  Admits: "admits and can expel",
};

interface Props {
  /** The known names, the governing body first. */
  bodies: string[];
  onSave(answers: string[]): void;
  onClose(): void;
}

/** Who does what to whom, and for how long. Without a link, it adds one. */
export function ArrowForm({ link, figures = [], bodies, onSave, onClose }: Props & { link?: ChainLink; figures?: YearFigure[] }) {
  const [typed, setTyped] = useState<Typed>({});
  const [from, setFrom] = useState(link?.from ?? "");
  const [kind, setKind] = useState(link?.kind ?? "Chooses");
  const [to, setTo] = useState(link?.to ?? "");
  const [seats, setSeats] = useState(`${link?.seats ?? ""}`);

  function save() {
    const count = kind === "Chooses" && seats ? ` ${Number(seats)}` : "";
    const words = `${from.trim()} > ${kind.toLowerCase()}${count} > ${to.trim()}`;
    if (!link) return onSave([`link=${words}`]);
    const changed = answersOf(figures, typed);
    const isSameArrow = from === link.from && kind === link.kind && to === link.to && seats === `${link.seats ?? ""}`;
    if (isSameArrow) return changed.length > 0 ? onSave(changed) : onClose();
    const onlySeatsDiffer = from === link.from && kind === link.kind && to === link.to;
    // Another chooser overrules the clause, so the new arrow does not cite it.
    const added = link.clauses[0] && from === link.from ? `link=${words}@${link.clauses[0].id}` : `link=${words}`;
    onSave([...changed, ...(onlySeatsDiffer ? [] : [`unlink=${link.words}`]), added]);
  }

  return (
    <Form
      title={link ? `${link.from} ${link.does} ${link.to}` : "A new arrow"}
      onSubmit={save}
      onDelete={link && (() => onSave([`unlink=${link.words}`]))}
      onClose={onClose}
    >
      {link && excerpts(link.clauses)}
      <div class="arrow-fields">
        <Name label="Who" value={from} known={bodies} onInput={setFrom} />
        <label>
          Does what
          <select value={kind} onChange={(event) => setKind(event.currentTarget.value as LinkKind)}>
            {Object.entries(deeds).map(([value, words]) => (
              <option value={value}>{words}</option>
            ))}
          </select>
        </label>
        <Name label="To whom" value={to} known={bodies} onInput={setTo} />
        {kind === "Chooses" && (
          <label>
            Seats, if not all
            <input type="number" min={1} max={9999} value={seats} onInput={(event) => setSeats(event.currentTarget.value)} />
          </label>
        )}
      </div>
      <FigureFields figures={figures} typed={typed} onInput={setTyped} />
    </Form>
  );
}

export function GoverningBodyForm({ bodies: [governing, ...others], onSave, onClose }: Props) {
  const [name, setName] = useState("");
  return (
    <Form title="Which body governs?" onSubmit={() => onSave([`board=${name.trim()}`])} onClose={onClose}>
      {governing && <p>Apparat asks who chooses “{governing}”, then who chooses them, and so on.</p>}
      <Name label="Start from this body instead" value={name} known={others} onInput={setName} />
    </Form>
  );
}

/** Whom an answer to a question means by "somebody". */
export function NameForm({ id, title, read, bodies, onSave, onClose }: Props & { id: string; title: string; read: string }) {
  const [name, setName] = useState(read);
  return (
    <Form title={title} onSubmit={() => onSave([`${id}=${withArticle(name)}`])} onClose={onClose}>
      <Name label="Their name" value={name} known={bodies} onInput={setName} />
    </Form>
  );
}

/** Who fills how many seats. */
export function SeatsForm({ id, bodies, onSave, onClose }: Props & { id: string }) {
  const empty = { by: "", seats: "" };
  const [groups, setGroups] = useState([empty, empty]);
  const change = (at: number, part: Partial<typeof empty>) => setGroups(groups.with(at, { ...groups[at]!, ...part }));
  const words = groups.map(({ by, seats }) => `${Number(seats)} by ${withArticle(by)}`).join("; ");
  return (
    <Form title="Who fills how many seats?" onSubmit={() => onSave([`${id}=${words}`])} onClose={onClose}>
      {groups.map(({ by, seats }, at) => (
        <div class="arrow-fields">
          <Name label="Who" value={by} known={bodies} onInput={(name) => change(at, { by: name })} />
          <label>
            Seats
            <input
              required
              type="number"
              min={1}
              max={9999}
              value={seats}
              onInput={(event) => change(at, { seats: event.currentTarget.value })}
            />
          </label>
        </div>
      ))}
      <div class="actions">
        <button type="button" class="link" onClick={() => setGroups([...groups, empty])}>
          Add a line
        </button>
        {groups.length > 2 && (
          <button type="button" class="link" onClick={() => setGroups(groups.slice(0, -1))}>
            Remove the last line
          </button>
        )}
      </div>
    </Form>
  );
}

// With its article, a name cannot be taken for a word of the menu.
const withArticle = (name: string) => `the ${name.trim().replace(/^the /i, "")}`;

interface FormProps {
  title: string;
  onSubmit(): void;
  onDelete?(): void;
  onClose(): void;
  children: ComponentChildren;
}

function Form({ title, onSubmit, onDelete, onClose, children }: FormProps) {
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    form.current!.querySelector("input")!.focus({ preventScroll: true });
    form.current!.scrollIntoView({ block: "nearest" });
  }, []);

  function submit(event: Event) {
    event.preventDefault();
    onSubmit();
  }

  return (
    <form ref={form} class="card on-screen" aria-label={title} onSubmit={submit} onKeyDown={({ key }) => key === "Escape" && onClose()}>
      <h2>{title}</h2>
      {children}
      <div class="actions">
        <button class="primary">Save</button>
        {onDelete && (
          <button type="button" onClick={onDelete}>
            Delete this arrow
          </button>
        )}
        <button type="button" onClick={onClose}>
          Cancel
        </button>
      </div>
    </form>
  );
}

function Name({ label, value, known, onInput }: { label: string; value: string; known: string[]; onInput(name: string): void }) {
  const list = useId();
  return (
    <label>
      {label}
      <input
        required
        maxLength={120}
        spellcheck={false}
        autocomplete="off"
        list={list}
        value={value}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
      <datalist id={list}>
        {known.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </label>
  );
}
