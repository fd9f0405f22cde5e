// Times `seats` on long lists against `lint` of a short document. It fails if 5,000 rows take longer than the document,
// or 50,000 more than ten times as long or over 500 MB. Usage: node bench/seats.mjs PROGRAM. It needs GNU time.
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const program = resolve(process.argv[2]);
const cwd = mkdtempSync(join(tmpdir(), "apparat-bench-"));
process.on("exit", () => rmSync(cwd, { recursive: true }));
copyFileSync(new URL("../scenarios/by-laws/rowing-club.md", import.meta.url), join(cwd, "rules.md"));

const day = (days) => new Date(Date.UTC(1986, 0, 1 + days)).toISOString().slice(0, 10);

// Forty years of appointments for twenty years each, so that half have left.
function list(rows, bodies) {
  const lines = Array.from({ length: rows }, (_, i) => {
    const start = Math.floor((14_600 * i) / rows);
    const ends = 2 * i < rows ? `${day(start + 7300)},` : `,${day(start + 7300)}`;
    return `Board ${i % bodies},Ada Fenn ${i},Holt ${Math.floor(start / 1461)},${day(start)},${ends}\n`;
  });
  const name = `${rows}-rows-in-${bodies}.csv`;
  writeFileSync(join(cwd, name), `Body,Name,Appointed by,From,Until,Term ends\n${lines.join("")}`);
  return { command: `seats ${name} --on 2026-01-01`, mostTimes: rows / 5000 };
}

function measure({ command }) {
  const { status, stderr, error } = spawnSync("time", ["-f", "%e %M", program, ...command.split(" ")], { cwd, encoding: "utf8" });
  if (status !== 0) throw error ?? new Error(stderr);
  const [seconds, kilobytes] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return { seconds, megabytes: kilobytes / 1024 };
}

const jobs = [
  { command: "lint rules.md --fail-on never", mostTimes: 1 },
  list(5000, 1),
  list(5000, 250),
  list(50_000, 1),
  list(50_000, 2500),
];
// The jobs take turns, since a shared computer changes its pace.
const rounds = Array.from({ length: 5 }, () => jobs.map(measure));
const median = (job, figure) => rounds.map((round) => round[job][figure]).sort((a, b) => a - b)[2];
jobs.forEach(({ command, mostTimes }, at) => {
  const [seconds, megabytes] = [median(at, "seconds"), median(at, "megabytes")];
  const holds = seconds <= mostTimes * median(0, "seconds") && megabytes <= 500;
  console.log(`${seconds.toFixed(2)} s  ${megabytes.toFixed(0)} MB  ${command}${holds ? "" : "  (too much)"}`);
  if (!holds) process.exitCode = 1;
});
