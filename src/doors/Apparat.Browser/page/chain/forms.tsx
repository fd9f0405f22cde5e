// The forms that correct a chain. Each gives its answers as `--confirm` takes them.
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import type { Settle } from "../by-laws/settle";
import { excerpts } from "../by-laws/Quote";
import type { ChainLink, LinkKind, YearFigure } from "../engine/calls";
import { useDraft } from "../shell/draft";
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
  onSave: Settle<string[]>;
  onClose(): void;
}

/** What is typed into a form stays until it is saved or cancelled. */
function useForm<T>(name: string, initial: T, { onSave, onClose }: Omit<Props, "bodies">) {
  const [values, set, forget] = useDraft(name, initial);
  function close() {
    forget();
    onClose();
  }
  return { values, set, close, save: async (answers: string[]) => (await onSave(answers)) && forget() };
}

/** Who does what to whom, and for how long. Without a link, it adds one. */
export function ArrowForm({ link, figures = [], bodies, ...ends }: Props & { link?: ChainLink; figures?: YearFigure[] }) {
  const asRead = {
    typed: {} as Typed,
    from: link?.from ?? "",
    kind: link?.kind ?? "Chooses",
    to: link?.to ?? "",
    seats: `${link?.seats ?? ""}`,
  };
  const { values, set, save, close } = useForm(`arrow ${link?.words ?? "to add"}`, asRead, ends);
  const { typed, from, kind, to, seats } = values;
  const change = (part: Partial<typeof asRead>) => set((before) => ({ ...before, ...part }));

  function submit() {
    const count = kind === "Chooses" && seats ? ` ${Number(seats)}` : "";
    const words = `${from.trim()} > ${kind.toLowerCase()}${count} > ${to.trim()}`;
    if (!link) return save([`link=${words}`]);
    const changed = answersOf(figures, typed);
    const isSameArrow = from === link.from && kind === link.kind && to === link.to && seats === `${link.seats ?? ""}`;
    if (isSameArrow) return changed.length > 0 ? save(changed) : close();
    const onlySeatsDiffer = from === link.from && kind === link.kind && to === link.to;
    // Another chooser overrules the clause, so the new arrow does not cite it.
    const added = link.clauses[0] && from === link.from ? `link=${words}@${link.clauses[0].id}` : `link=${words}`;
    return save([...changed, ...(onlySeatsDiffer ? [] : [`unlink=${link.words}`]), added]);
  }

  return (
    <Form
      title={link ? `${link.from} ${link.does} ${link.to}` : "A new arrow"}
      onSubmit={submit}
      onDelete={link && (() => save([`unlink=${link.words}`]))}
      onClose={close}
    >
      {link && excerpts(link.clauses)}
      <div class="arrow-fields">
        <Name label="Who" value={from} known={bodies} onInput={(name) => change({ from: name })} />
        <label>
          Does what
          <select value={kind} onChange={(event) => change({ kind: event.currentTarget.value as LinkKind })}>
            {Object.entries(deeds).map(([value, words]) => (
              <option value={value}>{words}</option>
            ))}
          </select>
        </label>
        <Name label="To whom" value={to} known={bodies} onInput={(name) => change({ to: name })} />
        {kind === "Chooses" && (
          <label>
            Seats, if not all
            <input type="number" min={1} max={9999} value={seats} onInput={(event) => change({ seats: event.currentTarget.value })} />
          </label>
        )}
      </div>
      <FigureFields figures={figures} typed={typed} onInput={(now) => change({ typed: now })} />
    </Form>
  );
}

export function GoverningBodyForm({ bodies: [governing, ...others], ...ends }: Props) {
  const { values: name, set: setName, save, close } = useForm("governing body", "", ends);
  return (
    <Form title="Which body governs?" onSubmit={() => save([`board=${name.trim()}`])} onClose={close}>
      {governing && <p>Apparat asks who chooses “{governing}”, then who chooses them, and so on.</p>}
      <Name label="Start from this body instead" value={name} known={others} onInput={setName} />
    </Form>
  );
}

/** Whom an answer to a question means by "somebody". */
export function NameForm({ id, title, read, bodies, ...ends }: Props & { id: string; title: string; read: string }) {
  const { values: name, set: setName, save, close } = useForm(`${id}: ${title}`, read, ends);
  return (
    <Form title={title} onSubmit={() => save([`${id}=${withArticle(name)}`])} onClose={close}>
      <Name label="Their name" value={name} known={bodies} onInput={setName} />
    </Form>
  );
}

/** Who fills how many seats. */
export function SeatsForm({ id, bodies, ...ends }: Props & { id: string }) {
  const empty = { by: "", seats: "" };
  const { values: groups, set: setGroups, save, close } = useForm(`${id}: seats`, [empty, empty], ends);
  const change = (at: number, part: Partial<typeof empty>) => setGroups(groups.with(at, { ...groups[at]!, ...part }));
  const words = groups.map(({ by, seats }) => `${Number(seats)} by ${withArticle(by)}`).join("; ");
  return (
    <Form title="Who fills how many seats?" onSubmit={() => save([`${id}=${words}`])} onClose={close}>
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
