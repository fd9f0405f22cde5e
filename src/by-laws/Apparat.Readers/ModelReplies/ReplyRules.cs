namespace Apparat.Readers;

/// <summary>Turns the blocks of a model's rulebook into the rows by which each body counts.</summary>
internal sealed class ReplyRules(ParsedModelRulebook reading)
{
    private const string NoMajority = "The document gives no majority for this, so Apparat takes the usual rule.";

    // These are no vote, unless the model gives them a majority.
    private static readonly string[] Acts = [RuleIds.Nominate, RuleIds.Vet, RuleIds.Regulate];

    // Any other row of a decision stays with it as a note.
    private static readonly string[] KeysOfDecisions =
    [
        "by",
        "on",
        "needs",
        "vote",
        "rejected",
        "quorum",
        "request",
        "notice",
        "due",
        "unless",
        "fails",
        .. ReplyFacts.KindsOfWays.Select(ReplyFacts.KeyOf),
    ];

    public IEnumerable<RuleRow> All() => reading.BodyIdsInUse.SelectMany(Of).DistinctBy(row => row.Key);

    /// <summary>Who can take each decision, whether by a vote or not, and what else is said of that power.</summary>
    public IEnumerable<Row> Powers() =>
        from block in reading.Blocks
        where block.Kind == BlockKind.Decision && (!block.Grounds.IsEmpty || block.Rows.Exists(row => row.IsCited))
        from body in block.By
        group block by new RuleKey(body, block.Id) into ways
        from way in ways.Index()
        let power = WithConditions(
            new PowerRow(ways.Key)
            {
                Way = WayId(way.Item.Id, way.Index),
                Title = Writing.Capital(way.Item.Name),
                Sources = way.Item.Grounds.Excerpts(),
                Certainty = Certainty.ReadByModel,
                Exceptions = [.. Unless(way.Item, "vote")],
            },
            way.Item
        )
        from row in new ReplyFacts(reading).OfWay(way.Item, power.Key.Body, power.Way).Prepend(power)
        select row;

    private static string WayId(string decision, int index) =>
        (RuleIds.IsOfMeeting(decision) ? $"{decision}-decision" : decision) + (index == 0 ? "" : $"-{index + 1}");

    // Words that name no outcome still give the clause to read.
    private IEnumerable<RuleRow> TieIn(ReplyBlock body)
    {
        if (body.Row(RuleIds.Tie) is not { } line)
            yield break;
        var cases = body[RuleIds.Tie]
            .Where(other => other.Value != line.Value)
            .Select(other => new RowException(
                other.Case.Length > 0 ? AskFor(other.Case) : $"Does the other rule on ties hold: {other.Value}?",
                other.Sources.Excerpts()
            ));
        var row = Read(new(body.Id, RuleIds.Tie), MeetingRuleKind.Tie, body, line);
        yield return (line.Case.Length > 0 ? Narrow(row, line.Case) : row) with
        {
            Exceptions = [.. Unless(body, RuleIds.Tie).Where(exception => exception.Outcome is null), .. cases],
        };
    }

    private IEnumerable<RuleRow> Of(string who)
    {
        List<RuleRow> general = reading.Body(who) is { } body ? [.. OfBody(who, body)] : [];
        LeaveOutUnasked(reading.Body(who), general);
        var ordinary = general.FindAll(row => row.Key.Id == RuleIds.Ordinary);
        // The rows of this body may be among the lines that stand under no heading.
        if (
            reading.Body(who) is null
            && reading.LeftOut.Find(line => line.Line.StartsWith("BODY", StringComparison.OrdinalIgnoreCase)) is { } lost
        )
            ordinary.Add(new(new(who, RuleIds.Ordinary), MeetingRuleKind.Majority) { Caution = SayUnread(lost) });
        var decisions = reading.Blocks.FindAll(block => block.Kind == BlockKind.Decision);
        var own = decisions.Where(block => block.By.Contains(who, StringComparer.Ordinal));
        return
        [
            .. general.Select(row => WithUnreadLines(row, reading.Body(who)!)),
            .. RequestFor(who),
            .. own.GroupBy(block => block.Id).SelectMany(ways => OfWays(who, [.. ways], ordinary)),
            .. decisions.SelectMany(block => ConsentTo(who, block)),
        ];
    }

    private IEnumerable<RuleRow> OfBody(string who, ReplyBlock body) =>
        [
            .. Rule(new(who, RuleIds.Quorum), MeetingRuleKind.Quorum, body, "quorum"),
            .. Rule(new(who, RuleIds.Ordinary), MeetingRuleKind.Majority, body, "vote"),
            .. Rule(new(who, RuleIds.Notice), MeetingRuleKind.Deadline, body, "notice"),
            .. Deadlines(who, body, ""),
            .. TieIn(body),
        ];

    // A line that is no row at all may have been meant to bear on any count of its block.
    private static RuleRow WithUnreadLines(RuleRow row, ReplyBlock block) =>
        row.Part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority
        && (block.Kind == BlockKind.Decision ? block.LeftOut : block.NoRows).FirstOrDefault() is { } unread
        && row.HasFigure
            ? row with
            {
                Caution = $"{row.Caution} {SayUnread(unread)}".TrimStart(),
            }
            : row;

    private static string SayUnread(LeftOutLine line) => $"Apparat could not read the model's line “{line.Shortened}”.";

    // A way to fail that no count would ask about must not vanish in silence.
    private void LeaveOutUnasked(ReplyBlock? body, List<RuleRow> rows)
    {
        var asked = rows.Where(row => row.Part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority)
            .SelectMany(row => row.Exceptions)
            .Select(one => one.Question);
        foreach (var line in body?["fails"].ExceptBy(asked, row => row.Value, StringComparer.Ordinal) ?? [])
            reading.LeaveOut(body!, line, "it must name a row \"quorum\" or \"vote\" of its block");
    }

    // A second block is another way to force the meeting.
    private IEnumerable<RuleRow> RequestFor(string who) =>
        from block in reading.Ways(who == BodyIds.Members ? RuleIds.Call : RuleIds.CallBoard)
        where who == BodyIds.Board || (who == BodyIds.Members && (block.By is [] || block.By.Contains(who, StringComparer.Ordinal)))
        from row in Rule(new(who, RuleIds.Request), MeetingRuleKind.Request, block, "request")
        group row by row.Key into same
        select WithOthers(same);

    private static RuleRow WithOthers(IEnumerable<RuleRow> same) =>
        same.Aggregate((first, other) => first with { Exceptions = first.Exceptions.Add(new(AskFor("", other), other.Sources, other)) });

    // A further way of the same body is a decision of its own, and an exception to the first.
    private IEnumerable<RuleRow> OfWays(string who, List<ReplyBlock> ways, List<RuleRow> ordinary)
    {
        var id = WayId(ways[0].Id, 0);
        var rows = ways.SelectMany((way, at) => OfDecision(new(who, WayId(way.Id, at)), way, ordinary)).ToList();
        var others =
            from row in rows
            where row is { Part: MeetingRuleKind.Majority, Key.Case: null } && row.Key.Id != id
            select new RowException($"Is this the other way, “{row.Title}”?", row.Sources, row) { IsOtherWay = true };
        return rows.Select(row => row.Key.Id == id ? row with { Exceptions = [.. row.Exceptions, .. others] } : row);
    }

    private IEnumerable<RuleRow> OfDecision(RuleKey key, ReplyBlock block, List<RuleRow> ordinary)
    {
        var name = block.Row("rejected") is null ? "vote" : "rejected";
        if (block.Row(name) is null && IsAct(block))
            return block.Id == RuleIds.Nominate ? Preliminaries(key, block)
                : key.Id == block.Id ? []
                : Rule(key with { Id = RuleIds.RequestOf(key.Id) }, MeetingRuleKind.Request, block, "request");
        if (name == "rejected" && block.Row("vote") is { } vote)
            reading.LeaveOut(block, vote, "a block has \"vote\" or \"rejected\", not both");
        var inherited = Inherit(key, block, ordinary).ToList();
        var votes = Rule(key, MeetingRuleKind.Majority, block, name, inherited.Find(row => row.Key.Case is null));
        // After a line that is no row, the ordinary majority would be a guess.
        if (block.NoRows.Any())
            votes.RemoveAll(row => row.IsInherited);
        else if (votes.Exists(row => row.IsInherited))
            votes.AddRange(inherited.ExceptBy(votes.ConvertAll(row => row.Key), row => row.Key));
        var quorums = Rule(key with { Id = RuleIds.QuorumOf(key.Id) }, MeetingRuleKind.Quorum, block, "quorum");
        // A quorum for one case alone leaves that of the meeting in force, so the count asks for the case.
        if (block.Row("quorum") is { Case: [_, ..] } && quorums.RemoveAll(row => row.Key.Case is null) > 0)
            votes = votes.ConvertAll(row => row with { Exceptions = [.. row.Exceptions, .. CasesOf(block["quorum"], key.Body)] });
        var before = Preliminaries(key, block);
        return
        [
            .. votes.Select(row => WithUnreadLines(WithConditions(row with { Title = Writing.Capital(block.Name) }, block), block)),
            .. quorums,
            .. before,
        ];
    }

    // The signatures and the deadlines of a decision.
    private List<RuleRow> Preliminaries(RuleKey key, ReplyBlock block)
    {
        var title = Writing.Capital(block.Name);
        var notices = Rule(key with { Id = RuleIds.NoticeOf(key.Id) }, MeetingRuleKind.Deadline, block, "notice");
        return
        [
            .. Rule(key with { Id = RuleIds.RequestOf(key.Id) }, MeetingRuleKind.Request, block, "request")
                .Select(row => row with { Title = $"{title}: signatures" }),
            .. notices.Select(row => row with { Title = $"{title}: notice", IsSentOut = block.Id != RuleIds.Nominate }),
            .. Deadlines(key.Body, block, $"{key.Id}-"),
        ];
    }

    private static IEnumerable<RowException> CasesOf(IEnumerable<ReplyRow> lines, string who) =>
        lines.Where(line => KindsIn(line.Case, who) is []).Select(line => new RowException(AskFor(line.Case), line.Sources.Excerpts()));

    // A general majority may be meant for motions only, so an election may also go to the most votes.
    private static IEnumerable<RuleRow> Inherit(RuleKey key, ReplyBlock block, List<RuleRow> ordinary)
    {
        var usual = new RuleRow(key, MeetingRuleKind.Majority)
        {
            Readings = [CountReading.PlainMajority],
            Certainty = Certainty.ReadByModel,
            Caution = NoMajority,
        };
        return (ordinary.Exists(row => row.Key.Case is null) ? ordinary : ordinary.Prepend(usual)).Select(row =>
            row with
            {
                Key = key with { Case = row.Key.Case },
                Readings = block.Id is RuleIds.Elect or RuleIds.ElectChair && row.HasFigure ? row.Readings.Add(new()) : row.Readings,
                Sources = [.. block.Grounds.Excerpts().Union(row.Sources)],
                Exceptions = row.Key.Case is null ? row.Exceptions : [.. row.Exceptions, .. Unless(block, "vote")],
                IsInherited = true,
            }
        );
    }

    private T WithConditions<T>(T row, ReplyBlock block)
        where T : Row
    {
        var needed = block["needs"].ToList();
        var consents = needed.Select(needs => new RowCondition(
            $"{Writing.Capital(NameIn(needs))} must agree too{InCase(needs)}",
            needs.Sources.Excerpts()
        )
        {
            Kind = ConditionKind.Consent,
            Bodies = [.. needs.Ids],
            Case = needs.Case,
        });
        var refusals = needed.Select(needs => new RowException(AskForRefusal(needs), needs.Sources.Excerpts())
        {
            Outcome = CountVerdict.Lost,
            IsRefusal = true,
        });
        var notes = block
            .Rows.Where(line =>
                !KeysOfDecisions.Contains(line.Key)
                || line is { Key: "by", Case: not "" }
                || (IsMereCall(block) && line.Key is "notice" or "due" or "quorum")
            )
            .Select(line => line.AsNote);
        return row with { Conditions = [.. consents, .. notes], Exceptions = [.. row.Exceptions, .. refusals] };
    }

    private bool IsAct(ReplyBlock block) =>
        IsMereCall(block) || reading.Context.Bodies.Any(body => Acts.Any(act => RuleIds.On(act, body.Id) == block.Id));

    private static bool IsMereCall(ReplyBlock block) => block.Id is RuleIds.Call or RuleIds.CallBoard && block.Row("vote") is null;

    private static string InCase(ReplyRow line) => line.Case.Length > 0 ? $" (only for {line.Case})" : "";

    private static string NameIn(ReplyRow needs) => Writing.List(needs.Bodies.Select(body => Organ.WithArticle(body.Name)), "or");

    private string AskForRefusal(ReplyRow needs) =>
        VoteIn(needs, new(needs.Ids[0], RuleIds.Ordinary)) is { } vote
            ? $"Was the consent of {NameIn(needs)}{InCase(needs)} refused? It takes {vote.Words}."
            : $"Was the consent of {NameIn(needs)}{InCase(needs)} refused?";

    private RuleRow? VoteIn(ReplyRow needs, RuleKey key) =>
        RuleGrammar.Read(key, MeetingRuleKind.Majority, needs.Vote, reading.Context).Value is { } vote ? Cited(vote, needs) : null;

    // The vote of a body that must agree to the decision of another.
    private IEnumerable<RuleRow> ConsentTo(string who, ReplyBlock block) =>
        from needs in block["needs"]
        where needs.Ids.Contains(who, StringComparer.Ordinal)
        let row = VoteIn(needs, new(who, RuleIds.ConsentTo(block.Id)))
        where row is not null
        select row with
        {
            Title = $"Agree to: {block.Name}",
        };

    private IEnumerable<RuleRow> Deadlines(string who, ReplyBlock block, string prefix)
    {
        var taken = new HashSet<string>();
        foreach (var due in block["due"].ToList())
        {
            var words = ParsedText.Of(due.Case).Words.Where(word => word.All(char.IsAsciiLetterOrDigit)).Take(3).DefaultIfEmpty("papers");
            var id = string.Join('-', words) is var own && own is "nominations" or "proxies" ? own : prefix + own;
            id = taken.Contains(id) ? $"{id}-{taken.Count + 1}" : id;
            taken.Add(id);
            yield return Read(new(who, RuleIds.IsOfMeeting(id) ? $"{id}-due" : id), MeetingRuleKind.Deadline, block, due) with
            {
                Title = prefix.Length == 0 ? Writing.Capital(due.Case) : $"{Writing.Capital(block.Name)}: {due.Case}",
            };
        }
    }

    // A row for a kind of meeting gets a key of its own. A row for any other case is an exception to the general one,
    // or to the usual one if the block has no general row.
    private List<RuleRow> Rule(RuleKey key, MeetingRuleKind part, ReplyBlock block, string name, RuleRow? usual = null)
    {
        var read = (
            from line in block[name].ToList()
            select (line.Case, Kinds: KindsIn(line.Case, key.Body), Row: Read(key, part, block, line))
        ).ToList();
        // A line that only begins like such a row stands in its place too.
        if (
            !read.Exists(one => one.Case.Length == 0)
            && block.NoRows.FirstOrDefault(line => line.Line.StartsWith(name, StringComparison.OrdinalIgnoreCase)) is { } broken
        )
            read.Add(("", [], new(key, part) { Caution = SayUnread(broken) }));
        var others = read.Where(one => one.Kinds is []).OrderBy(one => one.Case.Length > 0).ToList();
        if (usual is not null && !others.Exists(one => one.Case.Length == 0))
            others.Insert(0, ("", [], usual));
        var cases = others.Skip(1).Select(one => new RowException(AskFor(one.Case, one.Row), one.Row.Sources, one.Row)).ToList();
        var general = others.Take(1).Select(one => one.Case.Length == 0 ? one.Row : Narrow(one.Row, one.Case));
        // Other bodies have one kind of meeting, but the search for control needs the notice of a special one.
        var own =
            from one in read
            from kind in one.Kinds is [] && key.Id == RuleIds.Notice
                ? KindsIn(one.Case, BodyIds.Members).FindAll(kind => kind == MeetingKind.Special)
                : one.Kinds
            group one.Row by kind into same
            select WithOthers(same) with
            {
                Key = key with { Case = same.Key },
            };
        var rows = general
            .Concat(own)
            .Select(row => row with { Exceptions = [.. row.Exceptions, .. cases, .. Unless(block, name)] })
            .ToList();
        return part == MeetingRuleKind.Deadline ? [.. rows, .. others.Skip(1).Select((one, at) => Further(one.Row, one.Case, at))] : rows;
    }

    private static string AskFor(string situation, RuleRow row) =>
        situation.Length > 0 ? AskFor(situation) : $"Does the other rule hold: {row.Words}?";

    private static string AskFor(string situation) => $"Is this the case: {situation}?";

    private static RuleRow Narrow(RuleRow row, string situation) =>
        row with
        {
            Caution = $"The model gives this only for one case: {situation}. {row.Caution}".TrimEnd(),
        };

    private static RuleRow Further(RuleRow notice, string situation, int index) =>
        notice with
        {
            Key = notice.Key with { Id = $"{notice.Key.Id}-{index + 2}" },
            Title = situation.Length > 0 ? $"Notice ({situation})" : "Further notice",
        };

    // One that names no row of its block is an exception to the vote.
    private static IEnumerable<RowException> Unless(ReplyBlock block, string name)
    {
        return from row in block["unless"].Concat(block["fails"])
            let about = row.Case.Split(' ', ',', '(')[0].ToLowerInvariant()
            let isOnTheVote = row.Key == "fails" ? about != "quorum" || IsLoose(about) : IsLoose(about)
            where about == name || (isOnTheVote && name is "vote" or "rejected")
            select new RowException(row.Value, row.Sources.Excerpts()) { Outcome = row.Key == "fails" ? FailureOf(about) : null };

        bool IsLoose(string about) => block.Kind == BlockKind.Decision && (about == "by" || block.Row(about) is null) && about != "tie";
    }

    private static CountVerdict FailureOf(string name) => name == "quorum" ? CountVerdict.NoQuorum : CountVerdict.Lost;

    private static List<MeetingKind> KindsIn(string situation, string who)
    {
        var words = new WordCursor(situation);
        var kinds = words.TakeKindsOfMeeting();
        return who == BodyIds.Members && words.Rest.Length == 0 ? kinds : [];
    }

    // A line that cannot be read gives a row without a figure, so that no other rule is counted in its place.
    private RuleRow Read(RuleKey key, MeetingRuleKind part, ReplyBlock block, ReplyRow line)
    {
        var words = line.Key == "rejected" ? string.Join(" ?? ", line.Value.Split("??").Select(RowWording.AsRejection)) : line.Value;
        var read = RuleGrammar.Read(key, part, words, reading.Context);
        if (line.IsCited && read.Value is { } row)
            return Cited(row, line);
        reading.LeaveOut(
            block,
            line,
            read,
            part == MeetingRuleKind.Tie
                ? "write casting, fails or lot"
                : $"that is no {(part == MeetingRuleKind.Deadline ? "PERIOD" : "COUNT")}"
        );
        return new(key, part) { Sources = line.Sources.Excerpts(), Caution = SayUnread(new(line.Line, "")) };
    }

    private static RuleRow Cited(RuleRow row, ReplyRow line)
    {
        row = row with { Sources = line.Sources.Excerpts(), Certainty = Certainty.ReadByModel };
        return row with { Caution = CitedFigureChecker.Doubt(row) };
    }
}
