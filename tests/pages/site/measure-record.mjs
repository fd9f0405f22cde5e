// Prints how long the first question to the record and the first check of an essay take, each in a new browser. The clock starts
// once the text is there. TYPING=200 types the question with that many milliseconds a letter. Usage: node measure-record.mjs CHROMIUM APPARAT.CLI.DLL
import { onWebHost, projectFile, stopwatch, visit } from "./visitor.mjs";

await visit(await onWebHost(), async (page, { press }) => {
  const time = await stopwatch(page);
  await page.evaluate(() => (location.hash = "page=explain"));
  const box = page.getByLabel("Put a question to the record");
  for (const [which, question] of Object.entries({ first: "Who replaced Zinoviev in Leningrad?", second: "When was Trotsky deported?" })) {
    await box.clear();
    await box.pressSequentially(question, { delay: Number(process.env.TYPING ?? 0) });
    await time(`the ${which} question`, () => press("Find facts").then(() => page.locator(".on-record", { hasText: question }).waitFor()));
  }
});

await visit(await onWebHost(), async (page, { press }) => {
  const time = await stopwatch(page);
  await time("the first essay", async () => {
    await page.evaluate(() => (location.hash = "page=explain&part=essay"));
    await page.locator(".essay-input textarea").fill(projectFile("tests/Cases/essay.txt").toString());
    await press("Check this text");
    await page.locator(".essay-summary").waitFor();
  });
});
