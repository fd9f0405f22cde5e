// Markup stays text, unusable files get one sentence, and long work leaves the page free to cancel it.
import assert from "node:assert/strict";
import { onStick, rowingClub, visit } from "./visitor.mjs";

await visit(onStick(), async (page, { press, drop, findings, download, inspect }) => {
  for (const [name, content, message] of [
    ["empty.txt", "", /no text/],
    ["cut.docx", "PK\x03\x04 and no more", /^cut\.docx /],
    ["cut.pdf", "%PDF-1.7\n1 0 obj", /^cut\.pdf /],
    ["deep.html", `${"<div>".repeat(3000)}The end.`, /^deep\.html /],
    ["club.answers.yaml", "answers:", /together with the document/],
    ["soup.md", "Peel the onions and fry them in the butter. Add the stock and let it boil.", /by-laws/],
  ]) {
    await drop(name, content);
    assert.match(await page.getByRole("alert").textContent(), message);
    await press(/^OK$/);
  }

  await drop("long.md", rowingClub.repeat(1000));
  await page.locator("progress").waitFor();
  await press("Cancel");

  const markup = '<img src=x onerror="console.error(1)">';
  const plain = rowingClub.replaceAll(/^#+ /gm, "");
  await drop(`${markup}.txt`, plain.replace("Alder Reach", markup).replace("green", `${markup} ${"w".repeat(300)}`));
  const found = await findings();
  await page.getByText("See how each sentence").click();
  assert.ok((await page.locator(".document").textContent()).includes(markup));
  assert.equal(await page.locator("main img").count(), 0);
  await press("Download");
  assert.ok(!(await download("Report")).includes("<img"));
  await press("Close");

  // A refused file leaves the open document as it was.
  await drop("empty.txt", "");
  await page.getByRole("alert").waitFor();
  await inspect("refused");
  await press(/^OK$/);
  assert.deepEqual(await findings(), found);

  await page.locator(".sentence", { hasText: "No boat" }).click();
  await page.getByText("Write the reading yourself").click();
  await page.locator(".reading textarea").fill(markup);
  await press("Use this reading");
  assert.ok((await page.locator(".reading .problem").textContent()).includes(markup));
});
