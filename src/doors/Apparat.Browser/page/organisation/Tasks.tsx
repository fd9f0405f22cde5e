import { historyOf, keptReview } from "../by-laws/history";
import type { CheckView, RecountView } from "../engine/calls";
import { today } from "../engine/engine";
import { isMeeting, lineOf } from "../meeting/files";
import { keptSeats } from "../seats/count";
import { linkTo, type Address } from "../shell/address";
import { inWords } from "../shell/KeptSince";
import { namesIn, readText } from "./store";
import { keptCount, namesOf, tablesOf, type Table } from "./tables";

/** Where each job of an organisation stands. It shows kept results, and computes nothing. */
export function Tasks({ id, hasVerdict }: { id: string; hasVerdict?: boolean }) {
  const version = historyOf(id)?.version;
  const view = version && keptReview(version)?.view;
  const [lists, meetings] = [tablesOf(id, "seats"), namesIn(id).filter(isMeeting)];
  const row = (name: string, to: Address, text: string) => (
    <li>
      <a href={linkTo({ ...to, document: id })}>{name}</a> <span>{text}</span>
    </li>
  );
  return (
    <ul class="tasks">
      {view && hasVerdict && row("Who chooses", {}, `${view.chain.answer.headline} ${view.chain.answer.caution}`)}
      {row("Weak points", {}, view ? weakPoints(view) : version ? `Review ${version.source.name}` : "Add your by-laws")}
      {version &&
        row(
          "Rules",
          { part: "rules" },
          view && view.interview.review.length > 0 ? `${view.interview.review.length} to check` : "All on one page",
        )}
      {lists.length === 0 && row("Seats", { page: "seats" }, "Add a list of your board, to see who appointed whom")}
      {lists.map((table) => row("Seats", { page: "seats", ...table }, onSeats(table)))}
      {tablesOf(id, "votes").map((table) => row("Votes", { page: "votes", ...table }, onVotes(table)))}
      {meetings.length === 0 && row("Meetings", { page: "meeting" }, "Plan one, from the notice to the minutes")}
      {meetings.map((meeting) => row("Meetings", { page: "meeting", meeting }, lineOf(readText(id, meeting)!)))}
    </ul>
  );
}

function weakPoints({ points, control, alerts }: CheckView) {
  const gravest = control?.answer.warning ? control.answer.headline : (points[0]?.statement ?? alerts[0]);
  return points.length > 0 ? `${points.length} found. ${gravest}` : (gravest ?? "See the review");
}

const toCount = (table: Table) => `Count ${namesOf(table).join(", ")}`;

const verdictIn = (innerHTML = "") =>
  Object.assign(document.createElement("template"), { innerHTML }).content.querySelector(".verdict")?.textContent;

const onVotes = (table: Table) => verdictIn(keptCount<RecountView>(table)?.answer) ?? toCount(table);

function onSeats(table: Table) {
  const kept = keptSeats(table);
  const verdict = verdictIn(kept?.view.count?.opening);
  if (!kept || !verdict) return toCount(table);
  return kept.day === today() ? verdict : `Counted on ${inWords(kept.day)}: ${verdict}`;
}
