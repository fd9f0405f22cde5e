// One vote with its meeting, as addresses carry it and as earlier versions kept it in a tab.
import type { MeetingForm } from "../engine/calls";
import type { Edit } from "./edit";

type Form = Record<string, string | undefined>;

export interface FormVote {
  fields: Form;
  candidates?: { name: string; votes: string }[];
}

const [people, votes, day, text] = [/^\d{1,9}$/, /^\d{1,13}(\.\d+)?$/, /^[2-8]\d{3}-\d\d-\d\d$/, /./];

/** For each key of the file, its name in a form and what it takes. */
type Keys = Record<string, [string, RegExp]>;

const ofAttendance: Keys = {
  members: ["members", people],
  vacancies: ["vacancies", people],
  present: ["present", people],
  guests: ["guests", people],
  proxies: ["proxies", people],
  "all votes": ["allVotes", votes],
  "votes present": ["votesPresent", votes],
  "votes by proxy": ["votesByProxy", votes],
};
const ofMeeting: Keys = {
  kind: ["kind", text],
  day: ["day", day],
  "notice sent": ["sent", day],
  time: ["time", text],
  place: ["place", text],
  "on the list": ["onTheList", text],
  signatures: ["signed", votes],
};
const ofVote: Keys = {
  decision: ["decision", text],
  for: ["yes", votes],
  against: ["no", votes],
  abstain: ["abstain", votes],
  ballots: ["cast", votes],
  places: ["places", people],
  "casting vote": ["casting", text],
};

const fieldsOf = (form: Form, keys: Keys) =>
  Object.fromEntries(Object.entries(keys).map(([key, [name, shape]]) => [key, shape.test(form[name] ?? "") ? form[name]! : ""]));

/** The edits that enter a vote into a meeting. */
export function editsOf({ fields: form, candidates = [] }: FormVote): Edit[] {
  const holidays = (form.holidays ?? "")
    .split(" ")
    .filter((one) => day.test(one))
    .join("\n");
  const meeting: Edit[] = [
    { action: "Set", item: 0, fields: { ...fieldsOf(form, ofMeeting), holidays } },
    { action: "ComeAndGo", item: 0, fields: fieldsOf(form, ofAttendance) },
  ];
  const standing = candidates
    .filter((one) => one.name || one.votes)
    .map((one, at) => `${one.name.trim() || `Candidate ${at + 1}`}=${one.votes}`);
  const answers = [...new URLSearchParams(form.exceptions)].filter(([, answer]) => answer).map((pair) => pair.join("="));
  const fields = {
    ...fieldsOf({ decision: "ordinary", ...form }, ofVote),
    [standing.length > 0 ? "election" : "motion"]: form.motion ?? "",
    candidates: standing.join("\n"),
    exceptions: answers.join("\n"),
  };
  return form.yes || form.no || form.motion || standing.length > 0 ? [...meeting, { action: "Add", item: 0, fields }] : meeting;
}

/** A form for an address. */
export function packed({ kind, decision, tally: { weights, ...tally } }: MeetingForm) {
  const form = { ...tally, allVotes: weights?.all, votesPresent: weights?.inPerson, votesByProxy: weights?.byProxy, kind, decision };
  return `${new URLSearchParams(Object.entries(form).flatMap(([name, value]) => (value === undefined || name === "candidates" ? [] : [[name, `${value}`]])))}`;
}

export function editsIn(packed: string) {
  const form = Object.fromEntries(new URLSearchParams(packed));
  return editsOf({ fields: { motion: form.decision && "Motion", ...form } });
}
