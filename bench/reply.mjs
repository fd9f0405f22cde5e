// Times lint and rules on 20 pages, with a saved reply of a language model and without one. The store is empty each time.
// Usage: node bench/reply.mjs PROGRAM [EARLIER]. It fails if a reply saves less than 40%, or if EARLIER was quicker without one.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { twentyPages } from "../tests/pages/site/twenty-pages.mjs";

const [program, earlier] = process.argv.slice(2).map((path) => resolve(path));
const cwd = mkdtempSync(join(tmpdir(), "apparat-bench-"));
process.on("exit", () => rmSync(cwd, { recursive: true }));
const rounds = 7;

// Each job has a start-up profile of its own, as a user has who repeats it.
function run(job, file, ...args) {
  const env = { ...process.env, APPARAT_STORE: "store", XDG_DATA_HOME: join(cwd, `data-${job}`) };
  return execFileSync(file, args, { cwd, env, stdio: "pipe", encoding: "utf8" });
}

function replyTo(request) {
  const at = (words) =>
    `[${
      request
        .split("\n")
        .findLast((line) => line.includes(words))
        .match(/\d+/)[0]
    }]`;
  const committees = [...request.matchAll(/The (\w+) Committee consists of five/g)].map(
    ([words, name]) => `BODY ${name.toLowerCase()} = ${name} Committee ${at(words)}
seats: 5 ${at(words)}
filled: 5 by members ${at(`elect the ${name} Committee`)}
quorum: 3 ${at(`quorum of the ${name} Committee`)}`,
  );
  const decisions = [
    ["admit", "become a member", "by: automatic", "free: yes"],
    ["expel", "may expel a member", "by: board", "vote: majority of unstated", "free: yes"],
    ["vacancy", "vacancy on the Committee", "by: board", "free: yes"],
    ["remove", "remove a Committee member", "by: board", "vote: majority of unstated", "free: yes"],
    ["amend", "may be amended", "by: members", "vote: majority of present", "free: yes"],
    ["dissolve", "may dissolve", "by: members", "vote: 2/3 of unstated"],
  ].flatMap(([id, words, ...rows]) => [`DECISION ${id} = ${id}`, ...rows.map((row) => `${row} ${at(words)}`)]);
  return `${request.match(/RULEBOOK \w+/g).at(-1)}
BODY members = Members ${at("become a member")}
notice: 14 days ${at("notice of a general meeting")}
quorum: 8 ${at("is eight members")}
proxies: yes ${at("may vote by proxy")}
BODY board = Committee ${at("is managed by")}
seats: 7 ${at("consists of seven")}
filled: 7 by members ${at("elect the Committee")}
term: 1 year ${at("term of one year")}
quorum: 3 ${at("quorum of the Committee")}
BODY chair = Chair ${at("elect a Chair")}
filled: 1 by board ${at("elect a Chair")}
${committees.join("\n")}
${decisions.join("\n")}
END
`;
}

function seconds([file, ...args], job) {
  rmSync(join(cwd, "store"), { recursive: true, force: true });
  const start = performance.now();
  run(job, file, ...args);
  return (performance.now() - start) / 1000;
}

for (const name of ["unread.md", "read.md"]) writeFileSync(join(cwd, name), twentyPages());
writeFileSync(join(cwd, "reply.txt"), replyTo(run("reply", program, "rules", "read.md", "--request")));
run("reply", program, "rules", "read.md", "--reply", "reply.txt");

for (const [command, ...options] of [["lint", "--fail-on", "never"], ["rules"]]) {
  const jobs = [
    [program, "read.md"],
    [program, "unread.md"],
    [earlier, "unread.md"],
  ]
    .filter(([file]) => file)
    .map(([file, document]) => [file, command, document, ...options]);
  // The jobs take turns, since a shared computer changes its pace.
  const times = Array.from({ length: rounds }, () => jobs.map(seconds));
  const [read, unread, before] = jobs.map((_, job) => times.map((round) => round[job]).sort((a, b) => a - b)[rounds >> 1]);
  console.log(`${command}: ${read.toFixed(2)} s with a reply, ${(read / unread).toFixed(2)} of ${unread.toFixed(2)} s without`);
  if (earlier) console.log(`${command}: without a reply, ${(unread / before).toFixed(2)} of the earlier ${before.toFixed(2)} s`);
  if (read > 0.6 * unread || unread > before) process.exitCode = 1;
}
