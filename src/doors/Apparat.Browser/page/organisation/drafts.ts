// All that is typed and is in no other file yet: a worksheet, a pasted text, a form that is half filled in.
// Each folder of the store has them in one file, by name. So they are saved, shared between tabs and copied like any other work.
import { address } from "../shell/address";
import { textOf, type Content } from "./content";
import { asJson, indexOf, otherWork } from "./organisation";
import { read, write } from "./store";

type Drafts = Record<string, unknown>;

export const draftsName = "drafts.json";

export const parseDrafts = (file: Content = "{}"): Drafts => JSON.parse(textOf(file));

// Every field of a page reads its draft at every keystroke.
let last: { file?: Content; drafts: Drafts } = { drafts: {} };

function draftsIn(id: string) {
  const file = read(id, draftsName);
  if (file !== last.file) last = { file, drafts: parseDrafts(file) };
  return last.drafts;
}

function writeDrafts(id: string, drafts: [string, unknown][]) {
  const kept = drafts.filter(([, value]) => value !== undefined);
  void write(id, { [draftsName]: kept.length > 0 ? asJson(Object.fromEntries(kept)) : undefined });
}

/** That of the open organisation, or else that of all other work. */
export const openFolder = () => (indexOf(address().document) ? address().document! : otherWork);

export const draftNamesIn = (id: string) => Object.keys(draftsIn(id));

export const readDraft = <T>(id: string, name: string) => draftsIn(id)[name] as T | undefined;

/** Without a value, it deletes the draft. */
export function writeDraft(id: string, name: string, value: unknown) {
  if (value !== readDraft(id, name)) writeDrafts(id, Object.entries({ ...draftsIn(id), [name]: value }));
}

/** Deletes those of a list or a meeting, whose names begin with its own. */
export const forgetDraftsOf = (id: string, owner: string) =>
  writeDrafts(
    id,
    Object.entries(draftsIn(id)).filter(([name]) => !name.startsWith(`${owner} `)),
  );
