// Prints docs/speed.md for the tool as a release installs it and as a clone does. Leave the computer alone meanwhile.
// Usage: node bench/speed.mjs FROM-RELEASE FROM-CLONE [EARLIER-RELEASE EARLIER-CLONE]. Build the first two from the commit that is
// checked out. With an earlier version, the ratios of processor time go to standard error. It needs Bash.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { twentyPages } from "../tests/pages/site/twenty-pages.mjs";

const programs = process.argv.slice(2).map((path) => resolve(path));
const cwd = mkdtempSync(join(tmpdir(), "apparat-bench-"));
process.on("exit", () => rmSync(cwd, { recursive: true }));

const lines = (count, line) => Array.from({ length: count }, (_, i) => `${line(i)}\n`).join("");
const day = (vote) => new Date(Date.UTC(2000, 0, 1 + vote / 2)).toISOString().slice(0, 10);
const ballots = (vote) =>
  lines(100, (m) => `Motion ${vote},${day(vote)},Member ${m},Party ${m % 4},${(vote + m * m) % 7 < 4 ? "Yes" : "No"}`);
const charter = (bodies, appointedBy) =>
  `scenario: bodies\nfrom: 2026-01-01\nuntil: 2026-12-31\nbodies:\n${lines(bodies, (i) => `  Body ${i}: {seats: 5, term: 3 years}`)}` +
  `clauses:\n${lines(bodies, (i) =>
    appointedBy(i)
      .map((other) => `  ${i}-${other}: Body ${i} appoints Body ${other}`)
      .join("\n"),
  )}`;
const inputs = {
  "three.txt": "A Board of seven runs the Society. The Chair appoints the Board. The Board elects the Chair.\n",
  "eight.yaml": charter(8, (i) => [...Array(8).keys()].filter((other) => other !== i)),
  "ring.yaml": charter(44, (i) => [(i + 1) % 44]),
  "rules.md": twentyPages(),
  "proposal.md": twentyPages().replace("The Committee may expel a member", "The Chair may expel a member"),
  "door.csv": `name,present\n${lines(10_000, (i) => `Owner ${i},${i % 2 ? "yes" : "no"}`)}`,
  "board.csv": `Name,Appointed by,Term ends\n${lines(5_000, (i) => `Member ${i},Chair ${i % 3},${2030 + (i % 9)}-06-30`)}`,
  "essay.txt": lines(100, (i) => `Stalin used his office to place ${i + 2} allies before he defeated Trotsky in 1927.\n`),
  "million.csv": `Motion,Date,Councillor,Party,Vote\n${lines(10_000, (vote) => ballots(vote).trimEnd())}`,
};
for (const [name, text] of Object.entries(inputs)) writeFileSync(join(cwd, name), text);

const flagship = "history/bolshevik-party";
const jobs = [
  { command: "lint three.txt --fail-on never" },
  { command: "lint rules.md --fail-on never" },
  { command: "rules rules.md" },
  { command: 'ask rules.md "How do we amend?"' },
  { command: "control rules.md" },
  { command: "compare rules.md proposal.md" },
  { command: "import rules.md --out out --no-questions" },
  { command: "meeting rules.md --list door.csv" },
  {
    command: "meeting rules.md --members 60 --present 30 --decision amend --for 18 --against 6",
    after: 'meeting rules.md --confirm quorum --confirm "amend=two thirds of those present"',
  },
  { command: "amend eight.yaml", times: 3, isCompared: false },
  { command: "amend ring.yaml", times: 3, isCompared: false },
  { command: "seats board.csv" },
  { command: `explain ${flagship}` },
  { command: "explain governance/self-perpetuating-board", times: 3 },
  { command: "decided governance/self-perpetuating-board", times: 3 },
  { command: "play stalin --json", isCompared: false },
  { command: `tell ${flagship}` },
  { command: `cards ${flagship}`, times: 3, isCompared: false },
  { command: `claims ${flagship} --essay essay.txt` },
  { command: "recount votes/high-court-of-australia" },
  { command: 'recount million.csv --by "Party 1"', times: 3 },
  { command: `run ${flagship} --runs 1000 --threads 1 --no-files`, times: 3 },
  { command: "run known-answers/moran-board --runs 10000 --threads 1 --no-files", times: 3 },
  { command: "run governance/annual-board --runs 10000 --threads 1 --no-files", times: 3 },
];

function seconds(program, { command, after }) {
  for (const made of readdirSync(cwd).filter((name) => !(name in inputs))) rmSync(join(cwd, made), { recursive: true });
  const run = (words) => {
    const script = `TIMEFORMAT='%R %U %S'; time APPARAT_STORE=store "$0" ${words} >/dev/null`;
    const { status, stderr } = spawnSync("bash", ["-c", script, program], { cwd, encoding: "utf8" });
    // 1 only says that there are findings.
    if (status !== 0 && status !== 1) throw new Error(stderr);
    return stderr.trim().split("\n").at(-1).split(" ").map(Number);
  };
  if (after) run(after);
  const [clock, user, system] = run(command);
  return { clock, processor: user + system };
}

const shown = (time) => (time < 0.05 ? "under 0.1" : time.toFixed(1));

// The programs take turns, since a shared computer changes its pace.
function row(job) {
  const { command, after, times = 7, isCompared = true } = job;
  const timed = isCompared ? programs : programs.slice(0, 2);
  const rounds = Array.from({ length: times }, () => timed.map((program) => seconds(program, job)));
  const median = (of) => rounds.map(of).sort((a, b) => a - b)[times >> 1];
  const [release, clone] = [0, 1].map((p) => median((round) => round[p].clock));
  const ratio = (p) => median((round) => round[p].processor / round[p + 2].processor).toFixed(2);
  if (timed.length === 4) console.error(`${ratio(0)} from a release, ${ratio(1)} from a clone: ${command}`);
  return `| \`${command}\`${after ? ", with saved rules" : ""} | ${shown(release)} | ${shown(clone)} |`;
}

const [version] = /\d+\.\d+\.\d+/.exec(execFileSync(programs[0], ["--version"]));
const commit = execFileSync("git", ["rev-parse", "--short=8", "HEAD"], { cwd: new URL(".", import.meta.url), encoding: "utf8" }).trim();
console.log(`# Speed

Seconds by the clock, for version ${version} (commit ${commit}), [installed](install.md) in two ways. Each is a median. The computer had ${cpus().length} threads of this processor: ${cpus()[0].model}.

| command | from a release | from a clone |
| --- | ---: | ---: |
${jobs.map(row).join("\n")}

The inputs are made up: by-laws of 20 pages and a proposal that changes one line, eight bodies that all appoint one another, a ring of 44, lists of 10,000 members and of 5,000 seats, an essay of 1,500 words, and a million ballots. [The site, clusters and the limits](development/performance.md) have their own page. This one is written by:

    node bench/speed.mjs out/from-release/apparat out/from-clone/apparat >docs/speed.md`);
