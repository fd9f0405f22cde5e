// A secretary's meeting: a motion from the review, deadlines, a list at the door, motions, elections, an objection and the minutes.
import assert from "node:assert/strict";
import ICAL from "ical.js";
import { rowingClub, underSharedProgram, visit } from "./visitor.mjs";

const gardens = `# Rules of the Canal Gardens

1. The members shall elect a Committee of five at the annual general meeting.
2. The quorum of a general meeting is thirty members.
3. The Water Panel has six seats, and four are its quorum.
4. It may drain the canal by three quarters of those present.
`;
const gardenRows = `BODY members = Members [1]
quorum: 30 [2]
BODY board = Committee [1]
seats: 5 [1]
filled: 5 by members [1]
BODY panel = Water Panel [3]
seats: 6 [3]
quorum: 4 [3]
DECISION drain = drain the canal
by: panel [4]
vote: 3/4 of present [4]
END`;

await visit(await underSharedProgram(), async (page, { confirmRule, press, drop, settled, download, inspect, follow, printedPages }) => {
  const shows = (text) => page.locator(".meeting-result, .recorded", { hasText: text }).first().waitFor();
  const fill = (label, value) => page.getByLabel(label, { exact: true }).fill(value);
  const atHand = page.locator(".at-hand");
  const pick = (group, name) => page.getByRole("group", { name: group }).getByRole("button", { name }).click();
  async function record(fields, result) {
    for (const [label, value] of Object.entries(fields)) await fill(label, `${value}`);
    await press("Record this result");
    await page.locator(".recorded", { hasText: result }).waitFor();
  }

  async function reload() {
    await page.locator("html:not([data-saving])").waitFor();
    await page.reload();
  }

  await drop("club.md", rowingClub);
  await press("Fix it");
  await press("Add to the agenda");
  await follow("Added: see the agenda");
  const items = [
    "That the accounts be approved",
    "<i>Raise the fee",
    "Buy an eight",
    "Sell the trailer",
    "Elect a Chair: Cy",
    "Elect a Treasurer: Ada, Bo",
    "Elect two auditors: Di, Ed, Flo",
    "Captain's report",
  ];
  await page.getByLabel("New items").fill(items.join("\n"));
  await reload();
  await press("Add to the agenda");
  await fill("Day of the meeting", "2027-04-20");
  await page.locator("[data-rule=notice] .sums", { hasText: "14 days before 20 April 2027 is 6 April 2027" }).waitFor();
  await inspect("meeting-open");
  await confirmRule("notice");
  await shows("By 5 April 2027");
  // The calendar is read back by Thunderbird's parser. The place needs escaping, and folding between letters of two bytes.
  const place = `Hall 2, Weir; ${"é".repeat(60)}`;
  await fill("Place", place);
  const calendar = new ICAL.Component(ICAL.parse(await download("Save for my calendar")));
  const events = calendar.getAllSubcomponents("vevent").map((event) => new ICAL.Event(event));
  assert.deepEqual(
    events.map(({ startDate, duration, summary, location }) => [`${startDate}`, `${duration}`, summary, location]),
    [
      ["2027-04-05", "P1D", "Last day: Notice of the meeting", null],
      ["2027-04-20", "P1D", "Annual meeting", place],
    ],
  );
  await inspect("meeting-before");

  await press("Take the votes");
  const rows = Array.from({ length: 40 }, (_, at) => `<b>Rower ${at};${at < 18 ? "x" : ""};`);
  const buffer = Buffer.from(["Name;Present;Guest", ...rows, "Visitor;L;yes", "Total;19;"].join("\r\n"));
  await page.locator("input[type=file]").setInputFiles({ name: "members.csv", mimeType: "text/csv", buffer });
  await page.getByText('"L" under "Present" is not understood').waitFor();
  await inspect("meeting-question");
  await page.getByRole("button", { name: "Present", exact: true }).click();
  await page.locator("[data-rule=quorum] .sums", { hasText: "You have 18 present" }).first().waitFor();
  await confirmRule("quorum");
  await shows(/There is a quorum.*you have 18.*Left out: "Total" in line 43/);
  await page.getByText("Guests, weights").click();
  assert.match(
    await download("Save the chair's sheet"),
    /Left out: .*Total[^]*not confirmed.*to change the rules[^]*of 18 present is 10[^]*Election of a Treasurer/,
  );
  await inspect("meeting-door");

  await page.getByText("Who is here").click();
  await fill("For", "9");
  await fill("Against", "5");
  await atHand.locator(".sums", { hasText: "of 18 present is 10" }).first().waitFor();
  await inspect("meeting-form");
  await confirmRule("amend");
  await shows("Lost. It takes 10 votes");
  await inspect("meeting-count");
  async function openRule() {
    await atHand.getByText("More:").click();
    await atHand.locator("[data-rule=amend] .rule-card .line").click();
  }
  await openRule();
  await fill("The rule", "a simple");
  await reload();
  await openRule();
  assert.equal(await page.getByLabel("The rule", { exact: true }).inputValue(), "a simple");
  await page.getByRole("button", { name: "A majority", exact: true }).click();
  await page.getByRole("dialog", { name: "Which do you mean?" }).getByRole("button", { name: "A majority of the votes cast" }).click();
  const whatElse = atHand.getByRole("group", { name: "What else: Change the rules" });
  await whatElse.waitFor();
  await inspect("meeting-what-else");
  await whatElse.getByRole("button", { name: "No, nothing else" }).click();
  await whatElse.waitFor({ state: "hidden" });
  await record({ "Moved by": "Ada Lee", "Seconded by": "Bo" }, "Carried 9-5");
  assert.match(await page.locator(":focus").textContent(), /^2. That the accounts/);
  await inspect("meeting-next");

  await press("Add an amendment");
  await fill("Words of the amendment", "to add the bar's");
  await fill("For", "2");
  await fill("Against", "14");
  await confirmRule("ordinary");
  await record({}, "Amendment: Lost 2-14");
  await fill("What the chair declared", "carried as amended, 12 against");
  await reload();
  await shows("it needed 10 votes, and had at most 6");
  await record({}, "Carried as amended");
  await fill("For", "4x");
  await page.getByRole("alert").getByText("takes a number of votes").waitFor();
  await record({ For: 4, Against: 12 }, "Lost 4-12");
  await fill("For", "9");
  await fill("Against", "9");
  await pick("Casting vote", "for");
  await record({}, "Carried 9-9");
  await press("Withdrawn");
  await record({}, "Withdrawn");
  await press("Unopposed");
  await record({}, "Cy elected unopposed");
  await fill("Ada", "9");
  await fill("Bo", "9");
  await atHand.locator("[data-rule=elect]").getByLabel("The figure").selectOption({ label: "the most votes" });
  await confirmRule("elect");
  await press("add another ballot");
  await atHand.getByRole("heading", { name: "Second ballot" }).waitFor();
  await fill("Ada", "8");
  await fill("Bo", "8");
  await pick("Won by lot", "Bo");
  await shows("Bo is elected");
  await inspect("meeting-tie");
  await record({}, "Bo elected");
  await atHand.getByText("More:").click();
  await page.getByLabel("Counted elsewhere by").fill("ranked ballot");
  for (const name of ["Di", "Flo"]) await pick("Declared elected", name);
  await record({}, "Di and Flo elected");
  assert.equal(await page.locator(".agenda-item").last().locator("input").count(), 0);
  await page.locator(".agenda-item").last().getByLabel("Note for the minutes").fill("All boats float.");

  // A recorded vote is opened, and put back by Cancel or by Undo.
  const change = () => page.getByRole("button", { name: "Change: item 3", exact: true }).click();
  await change();
  await fill("For", "13");
  await shows("25 voted or abstained");
  await reload();
  await press("Cancel");
  await page.locator(".recorded", { hasText: "Lost 4-12" }).waitFor();
  await change();
  await record({ For: 5 }, "Lost 5-12");
  await press("Undo");
  await shows("Lost 4-12");

  await press("Go to the minutes");
  await fill("In the chair", "Cy");
  await shows("Item 2: You recorded “carried as amended, 12 against”.");
  await inspect("meeting-objection");
  await press("It stands as declared");
  await page.getByText("The minutes still lack").waitFor({ state: "hidden" });
  await settled();
  assert.match(
    await page.locator(".meeting-paper").innerText(),
    /^[^[]*18 of 40 members[^[]*Rower 17\s+Guests: Visitor[^[]*seconded by Bo[^[]*carried as amended, 12 against[^[]*3. <i>Raise the fee[^[]*Second ballot[^[]*All boats float[^[]*$/,
  );
  await download("Save the minutes for Word");
  await fill("Closed at", "9pm");
  await page.getByText("annual-2027-04-20-minutes.docx is out of date").waitFor();
  await download("Save the minutes for Word");
  await page.getByText("minutes-version-2.docx is current").waitFor();
  assert.ok((await printedPages("minutes")) <= 2);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("button:visible, a:visible, input:visible").count(), 0);
  await page.emulateMedia({ media: "screen" });

  // A meeting as earlier versions kept it in a tab, and a link of theirs.
  const document = new URLSearchParams(new URL(page.url()).hash.slice(1)).get("document");
  const room = { day: "2027-05-01", members: "40", present: "18", exceptions: "" };
  const taken = [
    { fields: { ...room, motion: "Paint the shed", yes: "12", no: "6" }, candidates: [] },
    {
      fields: { ...room, present: "20", decision: "elect", motion: "Bosun", yes: "" },
      candidates: [
        { name: "Gil", votes: "13" },
        { name: "", votes: "7" },
      ],
    },
  ];
  const earlier = { fields: { ...room, motion: "Buy oars", yes: "3" }, candidates: [], taken, linked: "" };
  await page.evaluate(([id, kept]) => sessionStorage.setItem(`apparat-meeting:${id}`, JSON.stringify(kept)), [document, earlier]);
  await page.evaluate((id) => (location.hash = `page=meeting&document=${id}`), document);
  await page.reload();
  await shows("Carried 12-6");
  await shows("Gil elected");
  assert.equal(await page.getByLabel("For", { exact: true }).inputValue(), "3");
  await page.evaluate(
    () => (location.hash += `&form=${encodeURIComponent("kind=Annual&decision=amend&members=40&present=18&yes=7&no=8")}`),
  );
  await shows("Lost. It takes 8 votes");

  // A guessed kind of decision that turns the result, and a third body.
  await follow("Overview");
  await page.getByText("Drop more files").waitFor();
  await drop("club-2028.md", rowingClub.replace("green", "blue"));
  await page.getByRole("dialog", { name: "Is this a new version?" }).getByRole("button", { name: "Yes" }).click();
  await page.locator(".workspace").waitFor();
  await follow("Overview");
  // Nobody can check the ranked ballot.
  await page.getByText("20 April 2027: 1 decision not checked").waitFor();
  await drop("gardens.md", gardens);
  await press("No, another organisation");
  await press("chatbot");
  const [heading] = (await download("Download the request")).match(/RULEBOOK \w+/);
  await page.getByLabel("Paste its whole reply").fill(`${heading}\n${gardenRows}`);
  await press("Use this reply");
  await page.locator("dialog:not(:has(.refused p))").waitFor({ state: "hidden" });
  await page.keyboard.press("Escape");
  await settled();
  await follow("Meeting");
  await page.getByLabel("Which meeting").selectOption("Meeting of the Water Panel");
  await page.getByRole("heading", { name: "Water Panel meeting" }).waitFor();
  await page.getByLabel("New items").fill("Let the water out of the canal");
  await press("Add to the agenda");
  await press("Take the votes");
  await fill("People in the room", "6");
  await fill("For", "4");
  await fill("Against", "2");
  await shows("For a result, confirm the majority");
  await shows("Which kind of motion is it? That decides the result.");
  await inspect("meeting-guessed");
  await press("Drain the canal:");
  await shows("Lost. It takes 5 votes");
  assert.equal(await page.getByText("Which kind of motion").count(), 0);
  await atHand.getByText("More:").click();
  await atHand.locator("[data-rule=drain] .rule-card .line").click();
  await fill("The rule", "two thirds of those present");
  await inspect("meeting-correction");
  await press(/^Save$/);
  await record({}, "Carried 4-2");
});
