// Times `compare` of two texts of 20 pages against `lint` of one, and then of 200 pages. It fails if the first takes more than
// 2.2 reviews, or the second more than twelve times the first. Usage: node bench/compare.mjs PROGRAM [ROUNDS]. It needs GNU time.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { twentyPages } from "../tests/pages/site/twenty-pages.mjs";

const [program, times] = [resolve(process.argv[2]), Number(process.argv[3] ?? 5)];
const cwd = mkdtempSync(join(tmpdir(), "apparat-bench-"));
process.on("exit", () => rmSync(cwd, { recursive: true }));

// Each further 20 pages repeat the committees' house rules for other sheds.
function ofPages(pages) {
  const first = twentyPages();
  const houseRules = first.split("\n\n").filter((paragraph) => paragraph.includes("from rack"));
  const further = Array.from({ length: pages / 20 - 1 }, (_, shed) => [
    `## ${shed + 18}. Shed ${shed}`,
    ...houseRules.map((rule, at) => rule.replace(/^\S+/, `${shed + 18}.${at + 1}`).replace("rack", `shed ${shed}, rack`)),
  ]);
  return [first, ...further.flat()].join("\n\n");
}

// The proposal rewords a tenth of the house rules, drops another tenth, and shifts a power.
function comparison(pages) {
  const current = ofPages(pages);
  const proposed = current
    .replace(/(rack \d*3 shall) wash/g, "$1 dry and oil")
    .replace(/^.*rack \d*7 shall.*\n?/gm, "")
    .replace("The Committee may expel a member", "The Chair may expel a member");
  writeFileSync(join(cwd, `current-${pages}.md`), current);
  writeFileSync(join(cwd, `proposed-${pages}.md`), proposed);
  return `compare current-${pages}.md proposed-${pages}.md`;
}

function secondsOf(command) {
  const { status, stderr, error } = spawnSync("time", ["-f", "%U %S", program, ...command.split(" ")], { cwd, encoding: "utf8" });
  if (status !== 0) throw error ?? new Error(stderr);
  const [user, system] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return user + system;
}

const jobs = ["lint current-20.md --fail-on never", comparison(20), comparison(200)];
// The jobs take turns, since a shared computer changes its pace.
const rounds = Array.from({ length: times }, () => jobs.map(secondsOf));
const seconds = jobs.map((_, job) => rounds.map((round) => round[job]).sort((a, b) => a - b)[times >> 1]);
[Infinity, 2.2, 12].forEach((limit, at) => {
  const ratio = seconds[at] / seconds[Math.max(0, at - 1)];
  const verdict = at === 0 ? "" : `  ${ratio.toFixed(2)} times the line above${ratio > limit ? " (too much)" : ""}`;
  console.log(`${seconds[at].toFixed(2)} s of processor time  ${jobs[at]}${verdict}`);
  if (ratio > limit) process.exitCode = 1;
});
