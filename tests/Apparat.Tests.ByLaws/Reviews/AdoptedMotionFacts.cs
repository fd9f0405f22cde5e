namespace Apparat.Tests;

/// <summary>Rules that have adopted a drafted motion are reviewed again, and have no weak point that they lacked before.</summary>
public sealed class AdoptedMotionFacts
{
    private const string Quorums = "Five directors are a quorum of the Board.|Forty members are a quorum at a meeting of members.";
    private const string ByMembers = "The members may amend these by-laws by two thirds of the votes cast.";
    private const string UnderLaw = "The club is a company limited by guarantee under the Companies Act 2006.";
    private const string Usual = $"{Quorums}|{ByMembers}";

    private const string Trust = """
        # By-laws of the Weir Trust

        1. The Trust has no members.
        2. The Board shall consist of nine directors.
        3. The Board elects the directors for terms of three years.
        4. Five directors are a quorum of the Board.

        """;

    // Each has the point that must get a motion, the rules, and the answers that make it certain.
    private static readonly (string Key, string Text, string[] Answers)[] Cases =
    [
        (
            "CAP007:Board",
            Club($"{Quorums}|These by-laws may be amended by a two-thirds vote at any meeting of the Board."),
            ["board_amends=2/3@7"]
        ),
        ("CAP007:Board", $"{Trust}5. The Board may amend these by-laws by a majority vote.\n", ["board_amends=majority@5"]),
        (
            "CAP012:Members",
            Club($"{Quorums}|The members may amend these by-laws by a majority of the votes cast."),
            ["members_amend=majority@7"]
        ),
        ("CAP003:Board", Club($"{Usual}|{Rowers.MayExpel}"), ["expelled_by=board@8", "appeal_to=silent"]),
        ("CAP008:Board", Club($"{Usual}|The Board may approve or refuse any application for membership."), ["admitted_by=board@8"]),
        ("CAP009:Members", Club($"{Usual}|Anybody becomes a member by paying the dues."), ["admitted_by=automatic@8"]),
        ("CAP015:Board", Club($"{Usual}|The Board may dissolve the club by a majority vote."), []),
        ("CAP015:Members", Club($"{Usual}|The members may dissolve the club by a majority vote."), []),
        ("CAP016:Board", Club($"{Usual}|The Board may remove a director by a majority vote."), ["board_removes=majority@8"]),
        ("CAP017:Board", Club($"{Usual}|The Chair may remove any director."), ["remove-by=chair@8"]),
        ("CAP005:Board", Club($"{Usual}|The Board may increase the number of directors.|The Board fills vacancies on the Board."), []),
        (
            "CAP006:Board",
            ForThreeYears($"{Usual}|The Board shall fill a vacancy on the Board for the unexpired term."),
            ["vacancy_filled_by=board@8"]
        ),
        ("TEN001:Board", ForThreeYears(Usual), ["members_remove=silent"]),
        ("TEN001:Board", ForThreeYears($"{Usual}|The Board shall call the annual meeting of the members."), ["members_remove=silent"]),
        ("TEN002:Board", Club(Usual).Replace(" for terms of one year", ""), ["board_term=silent", "members_remove=silent"]),
        (
            "TEN004:Board",
            Club($"{Usual}|{Rowers.MayExpel}|An expelled member may appeal to the Board."),
            ["expelled_by=board@8", "appeal_to=board@9"]
        ),
        ("BAL001:Board", Club($"{Usual}|Candidates for the Board shall be nominated by the Town Council."), []),
        ("BAL002:Board", Club($"{Usual}|The Chair shall count the votes in the election of the Board."), []),
        ("BAL004:Members", Club($"{Usual}|A member may vote by proxy."), ["proxies=yes@8"]),
        ("INF003:Members", Club($"{Usual}|The Board shall set the agenda of the general meeting."), []),
        ("GAP004:Members", Club($"Five directors are a quorum of the Board.|{ByMembers}"), ["members_quorum=silent"]),
        (
            "GAP004:Board",
            Club($"Forty members are a quorum at a meeting of members.|{ByMembers}|{Rowers.MayExpel}"),
            ["board_quorum=silent"]
        ),
        ("MTG002:Members", Club($"Three members are a quorum at a meeting of members.|{ByMembers}"), ["members_quorum=3@5"]),
        ("MTG002:Members", Club($"Two thirds of the members are a quorum at a meeting of members.|{ByMembers}"), ["members_quorum=2/3@5"]),
        (
            "MTG003:Members",
            Club($"{Usual}|If no quorum is present, the meeting is adjourned.|At the adjourned meeting, the quorum is three members."),
            []
        ),
        ("MTG004:Board", Club($"Eight directors are a quorum of the Board.|{ByMembers}"), ["board_quorum=8@5"]),
        ("MTG001:Members", Club($"{Quorums}|These by-laws may be amended by two thirds of all members."), []),
        ("MTG005:Members", Club($"{Usual}|The Board shall call the annual meeting of the members."), ["members_call_meeting=silent"]),
        ("LAW001:", Club($"{Usual}|No member may vote by proxy.|{UnderLaw}"), ["proxies=no@8"]),
        (
            "MTG010:Members",
            Club($"{Usual}|A special meeting shall be called on the petition of 60% of the members."),
            ["members_call_meeting=60%@8"]
        ),
    ];

    public static TheoryData<int, string> Points => [.. Cases.Select((one, at) => (at, one.Key))];

    public static TheoryData<string> Cures => [.. Cure.All.Select(cure => cure.Id)];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Points))]
    public void A_drafted_motion_creates_no_finding(int at, string key)
    {
        var text = Cases[at].Text;
        var review = Answered(at).ReviewWithMotions(Cancel);
        var known = KeysOf(review).Union(FindingsOf(text)).ToList();
        var moved = review.WithMotions.FindAll(point => point.Motion!.Draft is null);

        Assert.Contains(moved.Select(point => point.Key), own => own.StartsWith(key, StringComparison.Ordinal));
        foreach (var point in moved)
            AssertCreatesNothing(text, point.Motion!.Clauses, known);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void The_cases_use_every_kind_of_fix_that_has_a_motion()
    {
        var used =
            from byLaws in Cases.Select((_, at) => Answered(at))
            let rules = new ReviewContext(byLaws.Draft.Scenario, byLaws.Draft.ReviewSource, Cancel)
            from point in rules.Points
            where point is { IsWeakPoint: true, Provisions: [_, ..] }
            from kind in RemedyProposer.All
            where kind.UsualMotion(new(rules, point)) is not null
            select kind.GetType();
        // In a document, a circle gets a cure in its place.
        var all = RemedyProposer.All.Where(kind => kind is not OutsideElectionRemedy).Select(kind => kind.GetType());

        Assert.Empty(all.Where(kind => kind.GetMethod(nameof(RemedyProposer.UsualMotion))!.DeclaringType == kind).Except(used));
    }

    [Theory]
    [MemberData(nameof(Cures))]
    public void A_finished_cure_creates_no_finding(string id)
    {
        var text = RulesFor(id);
        var cure = ProposedCure.For(Open(text), Cancel)!;
        var blank = cure.Draft(CureChoices.None with { Cure = id }, Cancel);
        var choices = CureChoices.None with
        {
            Cure = id,
            Slots = blank.Slots.Where(slot => slot.Value is "").ToDictionary(slot => slot.Name, slot => ValueOf(slot.Name)),
            Strikes = blank.Conflicts.ToDictionary(sentence => sentence.Id, _ => true),
        };

        var draft = cure.Draft(choices, Cancel);

        Assert.True(draft.Cure!.Fits);
        Assert.Empty(draft.Blanks);
        var amended = AssertCreatesNothing(text, draft.Changes, FindingsOf(text));
        Assert.Equal(id == Cure.TermLimits.Id, Open(amended).Chain().Likely == ChainEnd.Circle);
    }

    [Theory]
    [InlineData(nameof(SafeguardKind.ConsentToAmend), $"{Quorums}|The Board may amend these by-laws by a two-thirds vote.")]
    [InlineData(nameof(SafeguardKind.ConsentToAdd), $"{Usual}|The Board may appoint further directors.")]
    [InlineData(nameof(SafeguardKind.WaitingPeriod), $"{Usual}|Anybody becomes a member by paying the dues.")]
    public void An_added_condition_creates_no_finding(string kind, string clauses)
    {
        var (text, last) = (Club(clauses), clauses.Split('|')[^1]);
        var change = new TestedChange(new(Enum.Parse<SafeguardKind>(kind)), DocumentChain.RulesOf(Open(text).Reading, Cancel));

        var amended = text.Replace(last, $"{last} {AddedCondition.For(change)}");

        Assert.NotEqual(text, amended);
        Assert.Empty(FindingsOf(amended).Except(FindingsOf(text)));
    }

    [Fact]
    public void A_further_approval_is_no_way_to_amend_alone()
    {
        const string Amending =
            "These by-laws may be amended by a two-thirds vote at any meeting of the Board. An amendment adopted by the Board takes effect "
            + "only after approval by the members, by a majority of the votes cast at a meeting whose notice gave its text.";

        var findings = FindingsOf(Rowers.Text([.. Quorums.Split('|'), Amending]));

        Assert.DoesNotContain("CAP012:Members", findings);
        Assert.DoesNotContain("MTG002:Members", findings);
        Assert.DoesNotContain("CAP007:Board", findings);
    }

    private static string Club(string clauses) => Rowers.Text(clauses.Split('|'));

    private static string ForThreeYears(string clauses) => Club(clauses).Replace("one year", "three years");

    private static string RulesFor(string cure) =>
        cure switch
        {
            "members-elect" => Club($"Five directors are a quorum of the Board.|{ByMembers}")
                .Replace("The members shall elect", "The Board shall elect"),
            "open-nominations" => Club($"{Usual}|Only the Board may nominate candidates for the Board."),
            "secure-membership" => Club($"{Usual}|The Board admits the members.|The Board may expel any member at will."),
            "elected-appointer" => Club($"{Usual}|The Founder serves for life.")
                .Replace("The members shall elect", "The Founder shall appoint"),
            _ => $"{Trust}5. The Board may amend these by-laws by two thirds of all directors.\n",
        };

    private static string ValueOf(string slot) =>
        slot switch
        {
            "A" => "the Town Council",
            "B" => "the Harbour Authority",
            "date" => "1 June 2027",
            "n" or "rest" => "three",
            "few" => "five",
            _ => throw new ArgumentOutOfRangeException(nameof(slot), slot, "These rules should fill it."),
        };

    // A point that stays a question gets its yes, since only a stated one has a motion.
    private static ByLawDocument Answered(int at)
    {
        var (key, text, answers) = Cases[at];
        var byLaws = answers.Aggregate(Open(text), (rules, answer) => rules.Confirm(answer));
        return byLaws.Review(Cancel).Questions.Any(question => question.Key == key) ? byLaws.Confirm($"{key}=yes") : byLaws;
    }

    private static string AssertCreatesNothing(string text, IEnumerable<AmendedClause> changes, List<string> known)
    {
        var amended = changes.Aggregate(text, Adopt);
        var review = Open(amended).Review(Cancel);
        var created = KeysOf(review).Except(known).Where(key => !AsksAboutTheSamePower(key)).ToList();
        Assert.NotEqual(text, amended);
        Assert.True(created is [], $"These rules now have {string.Join(", ", created)}:\n{amended}");
        return amended;

        // The reader of loopholes asks about a power once no point tells of it, such as an expulsion that has gained an appeal.
        bool AsksAboutTheSamePower(string key) =>
            review.Questions.Any(question => question.Key == key)
            && LoopholeScorer.All.Any(kind => LoopholeKey.Of(kind) == key)
            && known.Select(LoopholeTable.FamilyOf).Contains(LoopholeTable.FamilyOf(key));
    }

    private static ByLawDocument Open(string text) =>
        ByLawDocument.Of(
            Rowers.Read(text),
            Rowers.NoChoices with
            {
                Law = text.Contains(UnderLaw, StringComparison.Ordinal) ? "england-guarantee" : ImportChoices.NoLaw,
                Sizes = Rowers.NoChoices.Sizes.Add("Members", 200),
            }
        );

    private static List<string> FindingsOf(string text) => [.. KeysOf(Open(text).Review(Cancel))];

    // A question that would be a warning counts too, since it casts the same doubt on the motion.
    private static IEnumerable<string> KeysOf(ByLawReview review) =>
        review.WeakPoints.Concat(review.Questions.Where(question => question.Severity >= Severity.Warning)).Select(point => point.Key);

    private static string Adopt(string text, AmendedClause clause) =>
        clause.Before.Length > 0 ? text.Replace(clause.Before, clause.After) : $"{text}{text.Count('\n') - 1}. {clause.After}\n";
}
