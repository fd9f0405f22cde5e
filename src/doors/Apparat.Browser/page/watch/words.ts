// The figures of the record in words, for a tapped dot and for a screen reader.
import type { RunRecord, Stage } from "../engine/calls";
import { assemblyIn, ballotsOf, isFollowed, isNew, isPast, leaderName, leaderOf, seatsIn, sum, type Ballot } from "./seats";

/** A person in a body, or a block of a counted body. */
export interface Picked {
  body: number;
  person?: number;
  block?: number;
}

const lists = new Intl.ListFormat("en-GB");

export const listOf = (parts: string[]) => lists.format(parts);

/** An invented person has the number that a chronicle gives them. */
export const nameOf = (stage: Stage, person: number) => stage.people[person] ?? `Invented person no. ${person - stage.people.length + 1}`;

const sideOf = (stage: Stage, follows: number) => (follows < 0 ? "nobody" : leaderName(stage, follows));

const hasCongress = (run: RunRecord, month: number) =>
  run.assemblies.some(({ from, blocks }) => from === month && blocks.some(({ led }) => led > 0));

function officeInWords(stage: Stage, run: RunRecord, month: number) {
  const hasAlwaysHeld = run.months.slice(0, month + 1).every(({ officeHolder }) => leaderOf(stage, officeHolder) === stage.holder);
  return hasAlwaysHeld ? `${leaderName(stage, stage.holder)}’s office` : "the office";
}

export function countsInWords(stage: Stage, run: RunRecord, month: number) {
  const sentences = run.months[month]!.counts.map(({ members, supporters, byOffice }, body) => {
    const placed = byOffice > 0 ? `, and ${officeInWords(stage, run, month)} put ${byOffice} there` : "";
    const follow = isPast(stage, run, body, month) ? "followed" : "follow";
    const figures = members > 0 ? `${supporters} of ${members} ${follow} ${leaderName(stage, stage.holder)}${placed}` : "no members yet";
    return `${stage.bodies[body]!.name}: ${figures}.`;
  });
  return sentences.join(" ");
}

const regionOf = (stage: Stage, branch: number) => stage.regions.find(({ branches }) => branches.includes(branch));

function placeOf(stage: Stage, branch: number) {
  const region = regionOf(stage, branch);
  return region?.branches.length === 1 ? region.name : `one of the ${region?.name ?? "branches"}`;
}

/** What the office did in a month that has no other news. */
export function appointmentsInWords(stage: Stage, run: RunRecord, month: number) {
  const body = stage.bodies.findIndex(({ kind }) => kind === "Bosses");
  const sent = seatsIn(run, body, month).filter((seat) => isNew(run, seat, month));
  if (sent.length === 0) return undefined;
  const named = sent.filter(({ seat }) => regionOf(stage, seat)?.branches.length === 1).map(({ seat }) => placeOf(stage, seat));
  const others = sent.length - named.length;
  const places = listOf([
    ...named,
    ...(others > 0 ? [`${others === 1 ? "one" : others} of the ${stage.regions.at(-1)?.name ?? "branches"}`] : []),
  ]);
  return `${officeInWords(stage, run, month).replace(/^t/, "T")} sends a new boss to ${places}.`;
}

/** All that can be picked in a body, each with its name. */
export function choicesIn(stage: Stage, run: RunRecord, body: number, month: number): [Picked, string][] {
  const blocks = assemblyIn(run, body, month)?.blocks;
  if (blocks) return blocks.map((_, block) => [{ body, block }, blockName(stage, body, block, blocks.length)]);
  const isBosses = stage.bodies[body]!.kind === "Bosses";
  return seatsIn(run, body, month)
    .sort((a, b) => (isBosses ? a.seat - b.seat : a.person - b.person))
    .map(({ person, seat }) => [
      { body, person },
      `${nameOf(stage, person)}${isBosses ? `, boss of ${placeOf(stage, seat)}` : ""}${isFollowed(run, person, month) ? " (followed back)" : ""}`,
    ]);
}

const blockName = (stage: Stage, body: number, block: number, blocks: number) =>
  blocks === stage.regions.length
    ? `Delegates of ${stage.regions[block]!.branches.length > 1 ? "the " : ""}${stage.regions[block]!.name}`
    : stage.bodies[body]!.name;

/** Who this is, who put them there and how they last voted. Of a block: its boss and its counts. */
export function pickedInWords(stage: Stage, run: RunRecord, month: number, { body, person, block }: Picked) {
  const sentences = person === undefined ? blockInWords(stage, run, month, body, block!) : personInWords(stage, run, month, body, person);
  return sentences.filter(Boolean).join(" ");
}

function personInWords(stage: Stage, run: RunRecord, month: number, body: number, person: number) {
  const seat = seatsIn(run, body, month).find((one) => one.person === person);
  const ballotIn = (at: number) => {
    const vote = run.months[at]!.event?.vote;
    return vote && ballotsOf(vote).find((one) => one.person === person && one.yes + one.no > 0);
  };
  const voted = run.months.findLastIndex((_, at) => at <= month && ballotIn(at));
  const follows = seat?.follows ?? ballotIn(month)?.follows;
  const isLeader = leaderOf(stage, person) >= 0;
  const by = seat?.byOffice
    ? `, put there by ${officeInWords(stage, run, seat.since)}`
    : seat && seat.thanksTo >= 0 && seat.thanksTo !== leaderOf(stage, person)
      ? `, thanks to ${leaderName(stage, seat.thanksTo)}’s side`
      : "";
  return [
    isLeader ? "Leads a following." : follows !== undefined && `Follows ${sideOf(stage, follows)} in this run.`,
    !isLeader && follows !== undefined && changeOfSide(stage, run, month, body, person, follows),
    !seat
      ? "Has no seat here at the end of this month."
      : seat.since < 0
        ? "Has had this seat from the start."
        : `In this run, got this seat in ${stage.months[seat.since]!.name}${by}.`,
    isFollowed(run, person, month) &&
      `This is the vote that is followed back: in ${stage.months[run.followed!.voted]!.name}, ${month < run.followed!.voted ? "will vote" : "voted"} for the motion ${run.followed!.motion}.`,
    voted >= 0 &&
      !(isFollowed(run, person, month) && voted === run.followed!.voted) &&
      `In the simulated vote of ${stage.months[voted]!.name}, voted ${ballotIn(voted)!.yes > 0 ? "for" : "against"} the motion ${run.months[voted]!.event!.vote!.motion}.`,
    voted >= 0 && !isLeader && follows !== undefined && voteAgainstLeader(stage, run, voted, ballotIn(voted)!, follows),
  ];
}

/** Why somebody voted against the leader whom they follow now; nothing if they did not. */
function voteAgainstLeader(stage: Stage, run: RunRecord, month: number, ballot: Ballot, follows: number) {
  const stand = run.months[month]!.event!.vote!.stands[follows] ?? 0;
  if (stand * (ballot.yes - ballot.no) >= 0) return undefined;
  if (ballot.follows !== follows) return `At that time, followed ${sideOf(stage, ballot.follows)}.`;
  const before = run.seats.find(({ person, from, until }) => person === ballot.person && from < month && month <= until + 1);
  if (before && before.follows !== follows) return `Until that month, followed ${sideOf(stage, before.follows)}.`;
  return `In that vote, broke ranks with ${leaderName(stage, follows)}, as followers sometimes do.`;
}

// In the month of a congress, a boss is drawn as they came to it, and may sit on another side in the committee that it elected.
function changeOfSide(stage: Stage, run: RunRecord, month: number, body: number, person: number, follows: number) {
  const others = run.seats.filter((one) => one.person === person && one.follows !== follows);
  const meanwhile = others.find((one) => one.from <= month && month <= one.until);
  if (meanwhile && hasCongress(run, month))
    return stage.bodies[body]!.kind === "Bosses"
      ? `Follows ${sideOf(stage, meanwhile.follows)} after this congress.`
      : `Came to this month’s congress following ${sideOf(stage, meanwhile.follows)}.`;
  const last = others.filter((one) => one.until < month).sort((a, b) => b.until - a.until)[0];
  return last && `Still followed ${sideOf(stage, last.follows)} in ${stage.months[last.until]!.name}.`;
}

function blockInWords(stage: Stage, run: RunRecord, month: number, body: number, block: number) {
  const assembly = assemblyIn(run, body, month);
  if (!assembly?.blocks[block]) return ["They have not met yet."];
  const { followers, boss, led } = assembly.blocks[block];
  const camps = [...followers.entries()].filter(([, count]) => count > 0).sort((a, b) => b[1] - a[1]);
  const counts = camps.map(([leader, count]) => `${count} for ${stage.leaders[leader] ? leaderName(stage, leader) : "nobody"}`);
  const bossesBody = stage.bodies.findIndex(({ kind }) => kind === "Bosses");
  const bossIn = (at: number) => seatsIn(run, bossesBody, at).find(({ seat }) => seat === stage.regions[block]?.branches[0]);
  const [then, now] = boss < 0 ? [] : [bossIn(assembly.from), bossIn(month)];
  const bosses = then ? `their boss, ${nameOf(stage, boss).replace(/^Invented/, "invented")}` : "their bosses";
  return [
    `${sum(followers)} in ${stage.months[assembly.from]!.name}: ${listOf(counts)}.`,
    led > 0 &&
      `${led} of them follow ${bosses}${then && leaderOf(stage, boss) < 0 ? `, who came for ${sideOf(stage, then.follows)}` : ""}.`,
    then && now?.person !== boss && "That boss has since left the post.",
    then && now?.person === boss && now.follows !== then.follows && `That boss now follows ${sideOf(stage, now.follows)}.`,
    assembly.blocks.length > 1 && stage.regions[block]!.isSizeAssumed && "The size of this block is assumed.",
  ];
}
