// What the record of a run holds for one month, in the order in which it is drawn.
import type { DelegateAssembly, RunRecord, SeatSpell, ShownVote, Stage } from "../engine/calls";

export type Ballot = ReturnType<typeof ballotsOf>[number];

export const ballotsOf = ({ ballots: { person, follows, yes, no } }: ShownVote) =>
  person.map((one, row) => ({ person: one, follows: follows[row]!, yes: yes[row]!, no: no[row]! }));

export const seatsIn = (run: RunRecord, body: number, month: number) =>
  run.seats.filter((seat) => seat.body === body && seat.from <= month && month <= seat.until);

export const assemblyIn = (run: RunRecord, body: number, month: number): DelegateAssembly | undefined =>
  run.assemblies.findLast((assembly) => assembly.body === body && assembly.from <= month);

/** Whether a body is drawn as it last met, in an earlier month. */
export const isPast = (stage: Stage, run: RunRecord, body: number, month: number) =>
  stage.regions.length > 0 && (assemblyIn(run, body, month)?.from ?? month) < month;

/** Whether a person's vote is the one that is followed back, from their appointment on. */
export const isFollowed = ({ followed }: RunRecord, person: number | undefined, month: number) =>
  !!followed && followed.person === person && month >= followed.appointed;

/** Whether the office's appointee is first drawn in this month. One who came just after a congress is drawn from the next. */
export const isNew = (run: RunRecord, seat: SeatSpell, month: number) =>
  seat.byOffice &&
  (seat.since === month ||
    (seat.since === month - 1 && seat.from === month && !seatsIn(run, seat.body, month - 1).some(({ person }) => person === seat.person)));

export const sum = (numbers: number[]) => numbers.reduce((all, number) => all + number, 0);

export const leaderOf = (stage: Stage, person: number) => stage.leaders.findIndex((leader) => leader.person === person);

export const leaderName = (stage: Stage, leader: number) => stage.people[stage.leaders[leader]!.person]!;

/** The classes that give a follower's colour and shape. */
export function campOf(stage: Stage, follows: number) {
  const leader = stage.leaders[follows];
  if (!leader) return "free";
  return `${follows === stage.holder ? "own" : "rival"} ${leader.isContender ? `person-${follows % 6}` : "elder"}`;
}

/** The holder's camp comes first, then those who follow nobody, then each other leader with their followers. */
export function byCamp<T extends SeatSpell | Ballot>(stage: Stage, members: T[]) {
  const camp = ({ follows }: T) => (follows === stage.holder ? -2 : follows);
  const rank = (one: T) => (leaderOf(stage, one.person) >= 0 ? 0 : "byOffice" in one && one.byOffice ? 1 : 2);
  return members.toSorted((a, b) => camp(a) - camp(b) || rank(a) - rank(b) || a.person - b.person);
}

/** The voters of a counted body, as the followers of each leader and then of nobody. */
export function followersIn(stage: Stage, vote: ShownVote, side: "yes" | "no") {
  const votes = (leader: number) =>
    sum(
      ballotsOf(vote)
        .filter(({ follows }) => follows === leader)
        .map((ballot) => ballot[side]),
    );
  return [...stage.leaders.map((_, leader) => votes(leader)), votes(-1)];
}
