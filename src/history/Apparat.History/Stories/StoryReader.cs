namespace Apparat.History;

/// <summary>Makes a story of the days that an author chose under "story", or else of the holder's votes.</summary>
internal sealed class StoryReader(OfficeHolderVotes contest, AuthoredTextReader texts, QuotableFigures findings, CitedRows rows)
{
    // The smallest body is the easiest to draw as faces.
    private readonly Roster _table = contest.ByBody.MinBy(VoteLineUpPicture.Size)!.First().Vote.Roster;

    /// <param name="story">What stands under "story"; null if nothing does.</param>
    /// <param name="playable">The people of the game, who keep their looks here.</param>
    public CaseStory Read(Node? story, Node? playable)
    {
        if (story is not null)
            texts.Check(story, ["says", "sides", "if", "seems"], nested: ["record", "people", "steps"]);
        var entries = Node.ItemsOf(story?["steps"]);
        if (entries.Length > CaseStory.MostSteps)
            texts.Refuse(entries[CaseStory.MostSteps], $"A story has at most {CaseStory.MostSteps} steps.", "Join two of them.");
        // The words of one step may quote the figures of any other, so all are counted first.
        var counted = entries.Select(entry => (Entry: entry, Step: Count(entry))).ToList();
        ImmutableArray<StoryDay> steps =
        [
            .. from one in counted where one.Step is not null orderby one.Step!.Day select Word(one.Step, one.Entry),
        ];
        var summary = texts.Filled(story, "the story")?.Says ?? "";
        return new(contest.Name, summary, Labelled(steps.IsEmpty ? OfTheVotes() : steps), People(story?["people"], playable))
        {
            SidesTitle = story?["sides"]?.Text ?? "",
        };
    }

    private static ImmutableArray<StoryDay> Labelled(ImmutableArray<StoryDay> steps) =>
        [
            .. from step in steps
            let isUnclear = step.Day == Vote.Undated || steps.Count(other => other.Label == step.Label) > 1
            select isUnclear ? step with { Label = step.Table.Vote?.Title ?? DateText.Said(step.Day) } : step,
        ];

    private List<RecountedVote> VotesOf(Roster body, Func<Vote, bool> fits) =>
        [.. contest.Votes.Where(v => v.Vote.Roster == body && fits(v.Vote))];

    // Of many votes: the first, the last, and some evenly between.
    private ImmutableArray<StoryDay> OfTheVotes()
    {
        var votes = contest.Votes.RemoveAll(v => v.Vote.Roster != _table);
        var count = Math.Min(votes.Length, CaseStory.MostSteps);
        var chosen = Enumerable.Range(0, count).Select(at => votes[at * (votes.Length - 1) / Math.Max(1, count - 1)]);
        return [.. chosen.Select(v => Step(v.Vote.Date, LineUp.In(v, contest)))];
    }

    private StoryDay Step(DateOnly day, LineUp table) =>
        new(day, table, Deciders(day, table.Vote))
        {
            Words = new(table.Vote?.Title ?? "Who had a seat", table.Vote?.Note ?? ""),
            Period = day == Vote.Undated ? "" : DateText.MonthOf(day),
        };

    // The deciding body has sides only if one of its votes, and no other, is of that day and against the same rivals.
    private LineUp? Deciders(DateOnly day, Vote? atTheTable)
    {
        if (
            contest.Recount.Record.Rosters.FirstOrDefault(roster => roster != _table && roster.Body == contest.DecidingBody) is not { } body
        )
            return null;
        var alike = VotesOf(body, vote => vote.Date == day && (atTheTable is null || vote.Rivals.ToHashSet().SetEquals(atTheTable.Rivals)));
        return alike is [var only] ? LineUp.In(only, contest) : LineUp.On(day, body, contest);
    }

    private StoryDay? Find(Node on)
    {
        DateOnly? day = DateText.Span(on.Text) is var (first, last) && first == last ? first : null;
        var votes = VotesOf(_table, vote => vote.Date == day || vote.Title == on.Text);
        if (votes is [var only])
            return Step(only.Vote.Date, LineUp.In(only, contest));
        if (votes.Count > 1)
            texts.Refuse(on, "Several votes fit this step.", $"Write the name of one, such as: on: {votes[0].Vote.Title}");
        else if (day is null)
            texts.Refuse(on, "A step needs a day, or the name of a vote.", "Write it like this: on: 1925-12-23");
        else if (LineUp.On(day.Value, _table, contest) is { } seats)
            return Step(day.Value, seats);
        else
            texts.Refuse(on, "The tables have no member on this day.", "Write a day that the list of members covers.");
        return null;
    }

    private StoryDay? Count(Node entry)
    {
        texts.Check(
            entry,
            ["on", "when", "tab", "chapter", "heading", "says", "aside", "verdict", "picture", "sides", "source", "if", "seems"],
            nested: ["figures", "rows"]
        );
        if (entry["picture"] is { Text: not ("circle" or "sides") } picture)
            texts.Refuse(picture, "A step has no such picture.", "Write circle or sides.");
        var on = entry["on"] ?? entry;
        if (Find(on) is not { } step)
            return null;
        AddFigure("own side", LineUpPosition.With);
        AddFigure("allies", LineUpPosition.Ally);
        AddFigure("opponents", LineUpPosition.Against);
        return step with
        {
            Chapter = entry["chapter"]?.Text ?? "",
            Tab = entry["tab"]?.Text,
            ShowsCircle = entry["picture"]?.Text == "circle",
        };

        void AddFigure(string name, LineUpPosition position) =>
            findings.Add($"{name} on {on.Text}", Frequency.Of(step.Table.Seats, seat => seat.Position == position), step.Period);
    }

    private StoryDay Word(StoryDay step, Node entry)
    {
        var what = $"the step of {step.Period}";
        var words = (entry["heading"] ?? entry["says"]) is null ? step.Words : texts.Filled(entry, what);
        // The heading of a chapter may state its verdict, so it goes with the words.
        if (words is null || rows.Find(entry["rows"], what) is not { } cited)
            return step.Chapter.Length == 0 ? step : step with { Chapter = entry["when"]?.Text ?? step.Label };
        return step with
        {
            Words = words.Heading.Length > 0 ? words : words with { Heading = step.Words.Heading },
            Period = entry["when"]?.Text ?? step.Period,
            Sides = entry["sides"]?.Text ?? "",
            Figures = Figures(entry["figures"], what),
            Rows = cited,
        };
    }

    private Dictionary<EvidenceChainLink, AuthoredPassage> Figures(Node? boxes, string what)
    {
        var links = Enum.GetValues<EvidenceChainLink>();
        texts.Allow(boxes, [.. links.Select(RecountWording.Word)]);
        var figures = new Dictionary<EvidenceChainLink, AuthoredPassage>();
        foreach (var link in links)
        {
            if (boxes?[RecountWording.Word(link)] is not { } box)
                continue;
            texts.Check(box, ["heading", "says", "if"]);
            if (texts.Filled(box, what) is { } figure)
                figures[link] = figure;
        }
        return figures;
    }

    private Dictionary<string, StoryPerson> People(Node? described, Node? playable)
    {
        string[] names = [.. _table.Memberships.Select(seat => seat.Member.Name).Distinct()];
        texts.Allow(described, names);
        return names.ToDictionary(name => name, name => Person(described?[name], playable?[name]));

        StoryPerson Person(Node? own, Node? inGame)
        {
            texts.Allow(own, "role", "look");
            foreach (var unknown in Node.ItemsOf(own?["look"]).ExceptBy(Portraits.Looks, look => look.Text))
                texts.Refuse(unknown, "Apparat cannot draw this.", $"Write any of these: {string.Join(", ", Portraits.Looks)}.");
            return new(own?["role"]?.Text ?? "", [.. Node.ItemsOf(own?["look"] ?? inGame?["look"]).Select(item => item.Text)]);
        }
    }
}
