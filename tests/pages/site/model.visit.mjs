// From a document to the review of a language model with one copy and one paste, and on to the seats and a meeting.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { apparat, folder, onWebHostWithQuickEngine, visit } from "./visitor.mjs";

const trust = `# Rules of the Millpond Arts Trust

1. The Board shall consist of nine trustees, including the Chair.
2. The members shall elect the Chair and three trustees at the annual general meeting.
3. The Chair shall appoint the other five trustees.
4. The quorum of a general meeting is twelve members.
5. The members may amend these rules by two thirds of the votes cast at a general meeting.
6. Rule 3 cannot be amended without the Chair's consent.
`;
writeFileSync(join(folder, "trust.md"), trust);

await visit(await onWebHostWithQuickEngine(), async (page, { drop, press, settled, findings, rules, inspect }) => {
  await drop("trust.md", trust);
  await findings();
  assert.match(await page.locator(".board-seats summary").textContent(), /Is it right that the Chair appoints 5 of the 9 seats/);
  assert.equal(await page.locator(".board-seats .inside").count(), 0);
  await inspect("seats");

  await press("Get a second reading from a chatbot");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await press("Copy the request");
  await page.getByText("Copied").waitFor();
  const request = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(request.trim(), apparat("rules", "trust.md", "--request").trim());
  const reply = `Here it is:
\`\`\`
${request.match(/RULEBOOK \w+/)[0]}
BODY members = Members [2]
quorum: 12 [4]
BODY board = Board [1]
seats: 9 [1]
filled: 4 by members [2]
filled: 5 by chair [3]
BODY chair = Chair [2]
filled: 1 by members [2]
DECISION amend = change the rules
by: members [5]
vote: 2/3 of cast [5]
unless (vote): Does it change rule 3? [6]
WEAK = The Chair can block <b>reform</b>
how: The power to appoint cannot be taken away without the Chair. [6]
fix: Strike rule 6.
END
\`\`\``;
  await page.getByLabel("Paste its whole reply").fill(reply);
  await inspect("exchange");
  await press("Use this reply");
  await page.locator(".finding", { hasText: "The Chair can block <b>reform</b>" }).waitFor();
  assert.equal((await page.locator("main").innerText()).match(/read by a language model/g).length, 1);
  assert.equal((await rules()).members_quorum[1], "read by a language model");
  await inspect("model");

  // A person outranks the model, and the opening and the picture follow.
  await page.locator(".board-seats summary").click();
  await page.getByLabel("Who fills how many seats").fill("6 by the chair; 3 by the members");
  await press("Change the seats");
  await page.locator(".chain-links", { hasText: "Chair appoints six of Board" }).waitFor();
  await settled();
  assert.equal(await page.locator(".board-seats .inside").textContent(), "●●●●●●");

  // The meeting goes on with the open document, and asks for the exception.
  await page.getByRole("link", { name: "Meeting", exact: true }).click();
  await page.getByLabel("New items").fill("Amend rule 3");
  await press("Add to the agenda");
  await press("Take the votes");
  await page.getByLabel("People in the room").fill("25");
  await page.getByLabel("For", { exact: true }).fill("20");
  await page.getByLabel("Against", { exact: true }).fill("5");
  await page.getByLabel("Does it change rule 3?").selectOption("yes");
  await page.getByText("The figures do not settle this case").waitFor();
  await inspect("exception");
});
