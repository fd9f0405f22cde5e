import type { AskForm, Forum, InquiryKind, NumberRole } from "../engine/calls";
import { useDraft } from "../shell/draft";

interface Shape {
  kind: InquiryKind;
  name: string;
  /** The first is chosen at the start. */
  matters: (keyof typeof matters)[];
  numbers: (keyof typeof numbers)[];
  days?: (keyof typeof days)[];
  hasOccasion?: boolean;
}

const matters = {
  "": "Ordinary business",
  amend: "Change the rules",
  remove: "Remove somebody from office",
  expel: "Expel a member",
  dissolve: "Dissolve the organisation",
  call: "Force a meeting",
};

const numbers = {
  Members: "Members",
  Vacant: "Empty seats",
  Present: "Present",
  Proxies: "Proxies",
  For: "In favour",
  Against: "Against",
  Abstaining: "Abstaining",
  Signed: "Signatures so far",
} satisfies Partial<Record<NumberRole, string>>;

const days = { sent: "Notice given on", meeting: "Day of the meeting" };
const decided: Shape["matters"] = ["", "amend", "remove", "expel", "dissolve"];

export const forms: Shape[] = [
  { kind: "Quorum", name: "Quorum", matters: decided, numbers: ["Members", "Vacant", "Present", "Proxies"], hasOccasion: true },
  { kind: "Vote", name: "Did it pass?", matters: decided, numbers: ["Members", "Vacant", "Present", "For", "Against", "Abstaining"] },
  { kind: "Signatures", name: "Signatures", matters: ["call", "amend", "remove"], numbers: ["Members", "Signed"] },
  { kind: "Notice", name: "Notice", matters: decided, numbers: [], days: ["meeting", "sent"], hasOccasion: true },
  { kind: "Steps", name: "How do we…?", matters: ["remove", "call", "amend", "expel"], numbers: ["Members", "Present"], days: ["meeting"] },
];

/** A common question as a form, so that no wording can fail. Any field may stay empty. */
export function CommonQuestion({ shape, onAsk }: { shape: Shape; onAsk(form: AskForm): void }) {
  const [typed, setTyped] = useDraft<Record<string, string>>(`common question ${shape.kind}`, {});
  const forum = (typed.forum ?? "Members") as Forum;
  const occasions = forum === "Members" ? ["annual", "regular", "special"] : ["regular", "special"];
  const field = (name: string, choices = [""]) => ({
    name,
    value: name in typed && (choices.length === 1 || choices.includes(typed[name]!)) ? typed[name] : choices[0],
    onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) => setTyped((before) => ({ ...before, [name]: value })),
  });
  const counted = shape.numbers.filter((what) => what !== (forum === "Board" ? "Proxies" : "Vacant"));

  function submit(event: SubmitEvent) {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    const given = (name: string) => (data.get(name) as string | null) || undefined;
    onAsk({
      kind: shape.kind,
      forum,
      numbers: counted.filter(given).map((what) => ({ what, value: Number(given(what)) })),
      matter: given("matter"),
      occasion: given("occasion"),
      sent: given("sent"),
      meeting: given("meeting"),
    });
  }

  return (
    <form class="common-question" onSubmit={submit}>
      <label>
        Who
        <select {...field("forum", ["Members", "Board"])}>
          <option value="Members">The members</option>
          <option value="Board">The board or committee</option>
        </select>
      </label>
      <label>
        What for
        <select {...field("matter", shape.matters)}>
          {shape.matters.map((matter) => (
            <option value={matter}>{matters[matter]}</option>
          ))}
        </select>
      </label>
      {shape.hasOccasion && (
        <label>
          Kind of meeting
          <select {...field("occasion", occasions)}>
            {forum === "Members" && <option value="annual">Annual</option>}
            <option value="regular">Regular</option>
            <option value="special">Special</option>
          </select>
        </label>
      )}
      {counted.map((what) => (
        <label key={what}>
          {what === "Members" && forum === "Board" ? "In office" : numbers[what]}
          <input {...field(what)} type="number" min={what === "Members" ? 1 : 0} step={1} />
        </label>
      ))}
      {shape.days?.map((day) => (
        <label>
          {days[day]}
          <input {...field(day)} type="date" />
        </label>
      ))}
      <button class="primary">Work it out</button>
    </form>
  );
}
