import type { CheckView, FindingView } from "../engine/calls";

export type Review = Pick<CheckView, "opening" | "points" | "findings" | "questions">;

const gist = (f: FindingView) => JSON.stringify([f.level, f.title, f.steps]);
const keysOf = (list: { key: string }[]) => new Set(list.map(({ key }) => key));

/** What a change does to the findings and the open questions. A finding that turns into a question is not gone. */
export function Difference({ before, after }: { before: Review; after: Review }) {
  const was = new Map(before.findings.map((f) => [f.key, f]));
  const [wasAsked, remains] = [keysOf(before.questions), keysOf([...after.findings, ...after.questions])];
  const added = after.findings.filter((f) => !was.has(f.key));
  const changed = after.findings.filter((f) => gist(was.get(f.key) ?? f) !== gist(f));
  const same = after.findings.length - added.length - changed.length;
  const isAsked = (f: FindingView) => after.questions.some((q) => q.text.toLowerCase().includes(f.title.toLowerCase()));
  const read = after.points.filter(
    (p) => !p.isOpen && !remains.has(p.key) && !before.points.some(({ statement }) => statement === p.statement),
  );
  const rows = [
    ...(after.opening === before.opening ? [] : [["Changed", after.opening]]),
    ...read.map((p) => ["New", p.statement]),
    ...before.findings.filter((f) => !remains.has(f.key) && !isAsked(f)).map((f) => ["Gone", f.title]),
    ...added.map((f) => ["New", f.title]),
    ...changed.map((f) => ["Changed", f.title]),
    ...after.questions.filter((q) => !wasAsked.has(q.key)).map((q) => ["Question", q.text]),
    ...before.questions.filter((q) => !remains.has(q.key)).map((q) => ["Closed", q.text]),
  ];
  if (rows.length === 0) return <p class="difference">The findings stay the same.</p>;

  return (
    <ul class="difference">
      {rows.map(([word, text]) => (
        <li>
          <span class={`badge ${word}`}>{word}</span> {text}
        </li>
      ))}
      {same > 0 && <li class="hint">{same === 1 ? "1 other finding stays" : `${same} other findings stay`} the same.</li>}
    </ul>
  );
}
