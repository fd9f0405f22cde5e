// The page of rules: settle, correct, undo, print, take the answers away and bring them back.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { assertSameRules, folder, onWebHostWithQuickEngine, rowingClub, visit } from "./visitor.mjs";

const clause = "What is written here stands until two in every three of the Committee see fit to put it otherwise.";
const club = `${rowingClub}\n7.3 ${clause}\n`;
writeFileSync(join(folder, "club.md"), club);
const answersOfTool = () => readFileSync(join(folder, "club.answers.yaml"), "utf8");

await visit(
  await onWebHostWithQuickEngine(),
  async (page, { follow, press, drop, findings, rules, settleAll, download, inspect, printedPages }) => {
    const line = (id) => page.locator(`#rule-${id}`);
    const asked = page.locator(".next-question h3");
    const confirmed = () => page.locator("[data-certainty=confirmed]").count();

    await drop("club.md", club);

    // In the document, each weak point is marked, each rule stands beside its clause, and can be confirmed there.
    await findings();
    await inspect("margin");
    await page.locator(".passage .mark.weak", { hasText: "may expel a member" }).waitFor();
    await page
      .locator(".margin .rule-card")
      .getByRole("button", { name: /remove one of its own/ })
      .first()
      .click();
    await page.locator(".margin .offer").first().click();
    await page.locator(".margin [data-certainty=confirmed] :focus").waitFor();
    await press("Undo");

    const [first, firstFindings] = [await rules(), await findings()];
    await inspect("rules");

    // Who is who.
    await line("who-is-who").click();
    await inspect("names");
    await page.getByLabel("main governing body").first().fill("Senate");
    await page.keyboard.press("Enter");
    assert.match(await page.getByRole("alert").textContent(), /does not name “Senate”/);
    await page.getByLabel("main governing body").first().fill("Committee");
    await page.keyboard.press("Enter");
    await line("who-is-who").getByLabel("confirmed").waitFor();

    // An answer that is not on offer, with its clause. A finding follows it.
    await line("board_amends").click();
    await page.locator(".check").getByText("Another answer").click();
    await page.getByLabel("A share, such as").fill("2/3");
    await page.getByLabel("Find another").fill("7.3 written");
    await page.locator(".check").getByLabel(clause).check();
    await inspect("other-answer");
    await press("Confirm this answer");
    await line("board_amends").getByLabel("confirmed").waitFor();
    assert.match(await line("board_amends").textContent(), /Committee can change these rules by two thirds.*7\.3/);
    assert.match((await findings()).join(), /Committee.*(change|rewrite)/);
    assert.equal(await page.locator(":focus").getAttribute("id"), "rule-board_amends");

    // One key settles a line.
    await line("proxies").press("Enter");
    await page.keyboard.press("1");
    await line("proxies").getByLabel("confirmed").waitFor();

    // The file and the page are those of the command line.
    const given = ["board=Committee", "members", "chair", "board_amends=2/3@7.3", "proxies"];
    assertSameRules(await rules(), "club.md", ...given.flatMap((answer) => ["--confirm", answer]));
    await press("Download");
    assert.equal(await download("Your answers"), answersOfTool());
    await press("Close");

    for (let step = 0; step < 3; step++) await page.keyboard.press("Control+z");
    await page.locator(".title-bar button:disabled", { hasText: "Undo" }).waitFor();
    assert.deepEqual([await rules(), await findings()], [first, firstFindings]);

    // The questions, on a phone and by keyboard.
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByText("Questions for you").click();
    await inspect("questions");
    await asked.press("1");
    await page.locator("[data-certainty=confirmed]").first().waitFor();
    await findings();
    const skipped = await asked.textContent();
    await press(/^Skip$/);
    await asked.filter({ hasNotText: skipped }).waitFor();
    assert.ok(await asked.evaluate((heading) => heading === document.activeElement));
    await settleAll();
    const [last, lastFindings, count] = [await rules(), await findings(), await confirmed()];
    assert.ok(lastFindings.length > firstFindings.length);
    assert.ok((await printedPages("rules")) <= 3);
    await page.emulateMedia({ media: "print" });
    assert.ok(await page.locator(".finding h3").first().isVisible());
    await page.emulateMedia({ media: null });
    await page.reload();
    assert.deepEqual([await rules(), await findings()], [last, lastFindings]);

    // With the next version, the changed sentence is shown, and one answer keeps all rules.
    await press("Download");
    const answers = await download("Your answers");
    await press("Close");
    await follow("Overview");
    await page.locator(".document-input input[type=file]").setInputFiles([
      { name: "club.answers.yaml", mimeType: "text/plain", buffer: Buffer.from(answers) },
      { name: "next.md", mimeType: "text/plain", buffer: Buffer.from(club.replace("green and white", "red")) },
    ]);
    await page.getByRole("button", { name: "No, another organisation" }).click();
    const changed = page.locator(".changed-document", { hasText: /now says.*red/ });
    await changed.getByRole("button", { name: "The saved rules still hold" }).click();
    await changed.waitFor({ state: "detached" });
    assert.deepEqual([await rules(), await findings()], [last, lastFindings]);
    await press("Bring in answers");
    await press("Forget all answers");
    await page.locator("[data-certainty=confirmed]").first().waitFor({ state: "detached" });
    await drop("club.answers.yaml", answers);
    await page
      .locator("[data-certainty=confirmed]")
      .nth(count - 1)
      .waitFor();
    await drop("next.answers.yaml", answersOfTool().replace("two in every three", "all"));
    await page.locator(".changed-document", { hasText: "It no longer says" }).waitFor();
  },
);
