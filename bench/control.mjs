// Times `control` for a million members, 20 bodies and 500 seats against `lint` of 20 pages. It fails if that takes longer,
// or over 500 MB. Usage: node bench/control.mjs PROGRAM [ROUNDS]. It needs GNU time.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { twentyPages } from "../tests/pages/site/twenty-pages.mjs";

const [program, times] = [resolve(process.argv[2]), Number(process.argv[3] ?? 5)];
const cwd = mkdtempSync(join(tmpdir(), "apparat-bench-"));
process.on("exit", () => rmSync(cwd, { recursive: true }));
writeFileSync(join(cwd, "rules.md"), twentyPages());

function run(command) {
  const { status, stdout, stderr, error } = spawnSync("time", ["-f", "%U %S %M", program, ...command.split(" ")], {
    cwd,
    encoding: "utf8",
  });
  if (status !== 0) throw error ?? new Error(stderr);
  const [user, system, kilobytes] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return { stdout, seconds: user + system, megabytes: kilobytes / 1024 };
}

// Eighteen councils fill 25 seats each, so any eleven of them have control.
function federation(name, rowsOf, further = []) {
  const councils = [..."abcdefghijklmnopqr"].map((letter) => `council${letter}`);
  const rows = [
    ["BODY members = Members", "quorum: 1% of members", "notice: 21 days", "wait: 30 days"],
    ["BODY board = Board", "seats: 500", "term: 3 years", "retire: 1/3", "method: proportional", "filled: 50 by members"],
    councils.map((id) => `filled: 25 by ${id}`),
    ...councils.map((id, at) => [`BODY ${id} = Council ${at + 1}`, `seats: ${9 + (at % 4)}`, ...rowsOf(id, councils[at - 1] ?? "members")]),
    ["DECISION admit = join", "by: automatic", "free: yes"],
    ["DECISION call = call a meeting", "by: members", "request: 5% of members"],
    ["DECISION amend = amend", "by: members", "vote: 2/3 of cast", "free: yes"],
    further,
  ].flat();
  writeFileSync(
    join(cwd, name),
    "# Rules of the Federation\n\n1. The Board shall consist of 500 directors.\n2. The members shall elect 50.\n",
  );
  const opening = run(`rules ${name} --request`).stdout.match(/RULEBOOK \w+/)[0];
  writeFileSync(join(cwd, "reply.txt"), [opening, ...rows.map((row) => `${row} [1]`), "END"].join("\n"));
  run(`rules ${name} --reply reply.txt`);
  return `control ${name} --members 1000000 --turnout 10%`;
}

const recall = (id) => ["DECISION remove = recall", `by: ${id}`, `of: ${id}`, "vote: 2/3 of present", "free: yes"];
const jobs = [
  "lint rules.md --fail-on never",
  federation("side-by-side.md", recall),
  federation("chain.md", (_, above) => [`filled: rest by ${above}`, "term: 2 years", "retire: 1/2"]),
  federation("board-refills.md", recall, ["DECISION vacancy = fill a vacancy", "by: board", "free: yes"]),
];
// The jobs take turns, since a shared computer changes its pace.
const rounds = Array.from({ length: times }, () => jobs.map(run));
const median = (job, figure) => rounds.map((round) => round[job][figure]).sort((a, b) => a - b)[times >> 1];
jobs.forEach((command, at) => {
  const [seconds, megabytes] = [median(at, "seconds"), median(at, "megabytes")];
  const holds = seconds <= median(0, "seconds") && megabytes <= 500;
  console.log(`${seconds.toFixed(2)} s of processor time  ${megabytes.toFixed(0)} MB  ${command}${holds ? "" : "  (too much)"}`);
  if (!holds) process.exitCode = 1;
});
