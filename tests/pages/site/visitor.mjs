// What every visit of the site shares. Visits wait for what the page shows and never for the clock.
// Usage: node NAME.visit.mjs CHROMIUM APPARAT.CLI.DLL [FOLDER FOR SCREENSHOTS]
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import axe from "axe-core";
import { chromium } from "playwright-core";

const [executablePath, program, screenshots] = process.argv.slice(2).map((path) => resolve(path));
const launching = { executablePath, args: ["--disable-gpu", "--disable-background-networking", "--disable-sync"] };
const types = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml", ".txt": "text/plain" };

// Findings carry dates. In this time zone it is about noon, so the day cannot change during a visit.
const hours = new Date().getUTCHours() - 12;
process.env.TZ = `Etc/GMT${hours < 0 ? "" : "+"}${hours}`;

export const folder = mkdtempSync(join(tmpdir(), "apparat-visit-"));
process.on("exit", () => rmSync(folder, { recursive: true }));

export const projectFile = (path) => readFileSync(fileURLToPath(new URL(`../../../${path}`, import.meta.url)));
export const rowingClub = projectFile("scenarios/by-laws/rowing-club.md").toString();

/** Runs a command in the visit's folder and gives what it printed. Exit code 1 means findings. */
export function apparat(...words) {
  const { status, stdout, stderr } = spawnSync("dotnet", [program, ...words], { cwd: folder, encoding: "utf8" });
  assert.ok(status === 0 || status === 1, stderr);
  return stdout;
}

/** Confirms rules of a meeting in a document of the visit's folder, and gives its file of answers. No card of the page is needed. */
export function confirmedAnswers(document, ...rules) {
  apparat("meeting", document, ...rules.flatMap((rule) => ["--confirm", rule]));
  return readFileSync(join(folder, document.replace(/\.\w+$/, ".answers.yaml")), "utf8");
}

/** Checks that the lines of the page of rules are those of `apparat rules`. A line has its question, or its answer and maybe a remark. */
export function assertSameRules(lines, ...words) {
  const { facts } = JSON.parse(apparat("rules", ...words, "--json"));
  assert.equal(Object.keys(lines).length, facts.length);
  for (const { id, question, text, sure, status } of facts) {
    const said = sure ? text : question;
    assert.deepEqual([lines[id][0].slice(0, said.length), lines[id][1]], [said, status]);
  }
}

export function onStick() {
  apparat("site", "site");
  return { address: pathToFileURL(join(folder, "site", "index.html")).href, stop() {} };
}

/** A web host that knows nothing of the site, with the site in a subfolder, beside an empty other.html. */
export async function onWebHost() {
  apparat("site", "site");
  const site = join(folder, "site");
  const files = new Map(readdirSync(site).map((name) => [`/club/${name}`, gzipSync(readFileSync(join(site, name)))]));
  files.set("/club/other.html", gzipSync('<!doctype html><link rel="icon" href="apparat.svg">'));
  const sent = [];
  const server = createServer(({ url }, response) => {
    if (url === "/favicon.ico") return response.writeHead(204).end();
    const path = url.replace(/\?.*/, "").replace(/\/$/, "/index.html");
    sent.push({ path, bytes: files.get(path)?.length });
    if (!files.has(path)) return response.writeHead(404).end();
    response.writeHead(200, { "Content-Type": types[extname(path)], "Content-Encoding": "gzip", "Cache-Control": "max-age=600" });
    response.end(files.get(path));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { address: `http://127.0.0.1:${server.address().port}/club/`, sent, stop: () => server.close().closeAllConnections() };
}

export async function underApparatOpen(...options) {
  const server = spawn("dotnet", [program, "open", "--no-browser", ...options], { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(server, "exit");
  process.on("exit", () => server.kill());
  const [printed] = await Promise.race([once(server.stdout, "data"), ended]);
  assert.match(`${printed}`, /^http:\/\/127\.0\.0\.1:/);
  // A visit may end without stopping it.
  server.unref();
  server.stdout.unref();
  function stop() {
    server.ref();
    return server.kill() && ended;
  }
  return { address: `${printed}`.trim(), stop };
}

/** The same with the program that serves all visits of a test run, and so has compiled itself already. */
export const underSharedProgram = async () => ({ address: (process.env.APPARAT_SERVED ??= (await underApparatOpen()).address), stop() {} });

/** The site on a web host, with that program in the place of its slow WebAssembly. engines.visit.ts checks that both answer alike. */
export async function onWebHostWithQuickEngine() {
  const [host, engine] = await Promise.all([onWebHost(), underSharedProgram()]);
  return { ...host, engine };
}

/** Sends a call to a running program, and gives its reply. Both are JSON. */
export async function replyOf({ address }, call) {
  const response = await fetch(`${address}call`, { method: "POST", body: call, headers: { Origin: new URL(address).origin } });
  return (await response.text()).trim().split("\n").at(-1);
}

async function replaceEngine(context, engine) {
  await context.exposeFunction("replyOfProgram", (call) => replyOf(engine, call));
  await context.addInitScript(() => {
    window.Worker = class extends Worker {
      #isEngine = false;

      // The engine's worker starts .NET with its first message, which holds its own script.
      postMessage(data, ...options) {
        this.#isEngine ||= !!data["worker.js"];
        if (!this.#isEngine) super.postMessage(data, ...options);
        else if (typeof data === "string")
          window.replyOfProgram(data).then((data) => this.dispatchEvent(new MessageEvent("message", { data })));
      }
    };
  });
}

/** Opens the site and takes some steps. Any console error, cookie or request to somewhere else fails the visit. */
export async function visit(host, steps) {
  const browser = await chromium.launch(launching);
  try {
    const context = await browser.newContext({ viewport: { width: 1280, height: 860 }, reducedMotion: "reduce" });
    context.setDefaultTimeout(180_000);
    if (host.engine) await replaceEngine(context, host.engine);
    const faults = [];
    const home = host.home ?? new URL(".", host.address).href;
    context.on("console", (m) => ["error", "warning"].includes(m.type()) && faults.push(`${m.text()} ${m.location().url}`));
    context.on("weberror", (e) => faults.push(e.error().message));
    context.on("request", (r) => r.url().startsWith(home) || r.url().startsWith("blob:") || faults.push(r.url()));
    const page = await context.newPage();
    await page.goto(host.address);
    await steps(page, visitorOf(page)).catch(async (failure) => {
      console.error(faults, (await page.locator("body").innerText()).slice(-1500));
      throw failure;
    });
    assert.deepEqual([...faults, ...(await context.cookies())], []);
  } finally {
    await browser.close();
    await host.stop();
  }
}

/** Takes some steps on a phone whose profile lasts, and then kills its browser, which gets no chance to save anything. */
export async function visitUntilKilled(host, steps) {
  const context = await chromium.launchPersistentContext(join(folder, "profile"), { ...launching, viewport: { width: 390, height: 740 } });
  context.setDefaultTimeout(180_000);
  try {
    if (host.engine) await replaceEngine(context, host.engine);
    const page = await context.newPage();
    await page.goto(host.address);
    await steps(page, visitorOf(page));
    const { processInfo } = await (await context.browser().newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
    const closed = context.waitForEvent("close");
    process.kill(processInfo.find(({ type }) => type === "browser").id, "SIGKILL");
    await closed;
  } finally {
    await context.close();
  }
}

export function visitorOf(page) {
  const press = (name) => page.locator("dialog, body:not(:has(dialog))").locator("button:visible", { hasText: name }).first().click();

  /** Waits for the engine, and fails if the page reports a problem. */
  async function settled() {
    await page.locator("html:not([data-saving], :has(.working))").waitFor();
    assert.deepEqual(await page.locator("[role=alert]").allTextContents(), []);
  }

  const drop = (name, content) =>
    page.locator("main").evaluate(
      (_, [name, base64]) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], name));
        document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
      },
      [name, Buffer.from(content).toString("base64")],
    );

  /** Opens the fold, and gives the titles of all findings that need no check. */
  async function findings() {
    await page.locator(".workspace, [role=alert]").first().waitFor();
    await settled();
    await page.locator(".folded-review").evaluate((fold) => (fold.open = true));
    const titles = (place) => page.locator(`${place} > .finding:not(.likely) h3`).allTextContents();
    return [...(await titles(".findings")), ...(await titles(".afterword"))];
  }

  /** Turns to the page of rules, and gives its lines by their ids, each as its sentence and how sure it is. */
  async function rules() {
    await findings();
    await press("Rules on one page");
    const read = (lines) =>
      lines.map((l) => [l.id.slice("rule-".length), [l.querySelector(".said").textContent, l.parentNode.dataset.certainty]]);
    return Object.fromEntries(await page.locator(".topic .line").evaluateAll(read));
  }

  /** Takes the first answer to every question of the review, and then accepts every open point, by keyboard. */
  async function settleAll() {
    await findings();
    for (let asked; (asked = (await page.locator(".likely, [data-for=review] .next-question").elementHandles()).at(-1));) {
      for (const closed of await page.locator(".questions:not([open]) > summary").all()) await closed.press("Enter");
      const button = await asked.$(":scope > .actions > .primary");
      await (button ? button.press("Enter") : page.locator(".next-question h3").press("1"));
      await page.waitForFunction(
        (card) => !card.matches(".likely, [data-for=review] .next-question") || !card.isConnected || document.querySelector("[role=alert]"),
        asked,
      );
      await settled();
    }
  }

  /** Takes the first answer to each question on who chooses, which is Apparat's reading if it has one. */
  async function confirmChain() {
    for (let asked; ([asked] = await page.locator(".clauses-to-check .card").elementHandles()).length > 0;) {
      await (await asked.$(".answers button")).press("Enter");
      await page.waitForFunction((card) => !card.isConnected || document.querySelector("[role=alert]"), asked);
      await settled();
    }
  }

  /** Saves the form of a meeting's rule as it is filled in. */
  async function confirmRule(id) {
    const save = page.locator(`[data-rule=${id}]`).getByRole("button", { name: "Confirm", exact: true }).first();
    await save.click();
    await page.locator(`[data-rule=${id}] [data-certainty=confirmed]`).first().waitFor({ state: "attached" });
    await settled();
  }

  async function download(button, encoding = "utf8") {
    const [file] = await Promise.all([page.waitForEvent("download"), press(button)]);
    return readFileSync(await file.path(), encoding);
  }

  const follow = (name) => page.getByRole("link", { name, exact: true }).first().click();

  /** Downloads a file from the overview, and comes back to the review. */
  async function fromOverview(button) {
    await follow("Overview");
    await page.getByText("The files of this organisation").click();
    const file = await download(button);
    await page.goBack();
    await findings();
    return file;
  }

  /** Checks the page as it is now for barriers and overflow: at a desk in the light, and on a phone in the dark. */
  async function inspect(name) {
    if (!(await page.evaluate("!!window.axe"))) await page.evaluate(axe.source);
    const more = screenshots
      ? [
          [390, "light"],
          [1280, "dark"],
        ]
      : [];
    for (const [width, colorScheme] of [...more, [390, "dark"], [1280, "light"]]) {
      await page.setViewportSize({ width, height: 860 });
      await page.emulateMedia({ colorScheme });
      await page.evaluate(() => new Promise(requestAnimationFrame));
      if (screenshots) await page.screenshot({ path: join(screenshots, `${name}-${width}-${colorScheme}.png`), caret: "initial" });
      const faults = await page.evaluate(async () => [
        ...(await axe.run({ resultTypes: ["violations"], preload: false })).violations.map((v) => `${v.id}: ${v.nodes[0].html}`),
        ...[...document.querySelectorAll("html, dialog")]
          .filter((e) => e.scrollWidth > e.clientWidth)
          .map((e) => `${e.tagName} is too wide`),
      ]);
      assert.deepEqual(faults, [], `${name}, ${width} px, ${colorScheme}: ${faults}`);
    }
  }

  /** Waits until the browser has kept the files of the site whose names begin so. */
  const kept = (start) =>
    page.evaluate(
      async (names) => {
        for (const name of names) while (!(await caches.match(name, { ignoreSearch: true }))) await new Promise(requestAnimationFrame);
      },
      readdirSync(join(folder, "site")).filter((name) => name.startsWith(start)),
    );

  /** Prints the page on A4 and counts the pages. */
  async function printedPages(name) {
    const pdf = await page.pdf({ format: "A4", preferCSSPageSize: true, path: screenshots && join(screenshots, `${name}.pdf`) });
    return pdf.toString("latin1").match(/\/Type\s*\/Page\b/g).length;
  }

  return {
    confirmChain,
    confirmRule,
    follow,
    fromOverview,
    kept,
    printedPages,
    press,
    settled,
    drop,
    findings,
    rules,
    settleAll,
    download,
    inspect,
  };
}

// On a busy machine the processor time of the tab says more than the clock.
export async function processorClock(page) {
  const browser = await page.context().browser().newBrowserCDPSession();
  return async () =>
    (await browser.send("SystemInfo.getProcessInfo")).processInfo
      .filter((p) => p.type === "renderer")
      .reduce((sum, p) => sum + p.cpuTime, 0);
}

export async function stopwatch(page) {
  const used = await processorClock(page);
  return async (what, action) => {
    const [before, start] = [await used(), performance.now()];
    await action();
    console.log(`  ${what}: ${((performance.now() - start) / 1000).toFixed(2)} s (processor ${((await used()) - before).toFixed(2)} s)`);
  };
}
