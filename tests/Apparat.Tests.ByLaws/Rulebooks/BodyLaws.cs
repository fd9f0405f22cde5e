namespace Apparat.Tests;

/// <summary>Each body has its own rules, whatever it is called and whatever else the text says. <see cref="GivenRowLaws"/> has the first law.</summary>
public sealed class BodyLaws
{
    private static readonly string[] Main =
    [
        "The Society is run by a Board of seven directors.",
        "The members elect the Board at the annual general meeting, for three years.",
        "The Board elects the Chair.",
        "The quorum at a general meeting is 30 members.",
        "The quorum of the Board is four directors.",
        "These rules may be amended by three quarters of the votes cast at a general meeting.",
    ];

    private static readonly string[] Names =
    [
        "Senate",
        "Synod",
        "Audit Committee",
        "Grants Panel",
        "Supervisory Board",
        "Regional Council",
        "Student Assembly",
        "House of Delegates",
    ];

    private static readonly string[] HouseRules = File.ReadAllLines(
        Path.Combine(Repository.Root, "tests", "Cases", "chains", "house-rules.txt")
    )[1..];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, SampleCount.Of(48, few: 8))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Unrelated_sentences_change_no_answer(int seed)
    {
        var random = new Random(seed);
        var clauses = Main.Concat(Further.Draw(seed).Clauses).ToList();
        var stated = Stated(clauses);

        foreach (var rule in random.GetItems(HouseRules, random.Next(1, 30)))
            clauses.Insert(random.Next(clauses.Count + 1), rule);

        Assert.Equal(stated, Stated(clauses));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Renaming_a_body_changes_only_its_name(int seed)
    {
        var one = Further.Draw(seed);
        var other = one with { Name = Further.Draw(seed + 3).Name };

        var renamed = Stated([.. Main, .. one.Clauses]).Select(row => row.Replace(one.Id, other.Id, StringComparison.Ordinal));

        Assert.Equal(renamed.Order(StringComparer.Ordinal), Stated([.. Main, .. other.Clauses]));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void An_added_body_gets_its_own_rows_and_changes_no_others(int seed)
    {
        var (further, place) = (Further.Draw(seed), new Random(seed).Next(1, Main.Length + 1));

        var stated = Stated([.. Main[..place], .. further.Clauses, .. Main[place..]])
            .ToLookup(row => row.Contains(further.Id, StringComparison.Ordinal));

        Assert.Equal(Stated(Main), stated[false]);
        Assert.Superset(further.Rows, stated[true].ToHashSet());
    }

    [Theory]
    [InlineData("The quorum of the Board is four directors, including the Treasurer.")]
    [InlineData("The quorum of the Board is four directors, of whom two must be officers.")]
    [InlineData("The quorum of the Board is four directors. The Secretary must also be present.")]
    [InlineData("The quorum of the Board is four directors. At least one of the two captains must be present.")]
    [InlineData("The quorum of the Board is four directors. The quorum must include a director from each branch.")]
    [InlineData("The quorum of the Board is four directors, unless the Chair is away.")]
    public void A_guessed_row_gives_no_yes_while_a_part_of_its_rule_is_unread(string clause)
    {
        const string Question = "Five directors came to the meeting of the Board. Was that a quorum?";

        var answer = Open(Main.Select(one => one == Main[4] ? clause : one)).Ask(Question, null, TestContext.Current.CancellationToken);

        Assert.Equal(RuleAnswer.Yes, Open(Main).Ask(Question, null, TestContext.Current.CancellationToken).Counted);
        Assert.Null(answer.Verdict);
        Assert.Equal(clause, answer.Clauses[0].Quote);
    }

    [Fact]
    public void A_rule_includes_the_definitions_of_its_words()
    {
        var rules = Open([
            .. Main,
            "In these rules, a \"majority of the Society's membership\" means more than half of those who attend a meeting.",
            "A director may be removed from office by a vote of a majority of the Society's membership.",
        ]);

        Assert.Equal("a majority of those present", rules.Book.Meeting(BodyIds.Members).Find(RuleIds.Remove)!.Words);
    }

    [Theory]
    [InlineData("The Board can kick any member out whenever it likes.", "expelled_by")]
    [InlineData("The Board may strike a member off the register.", "expelled_by")]
    [InlineData("The Chair can throw any member out of the Society.", "expelled_by")]
    [InlineData("The Board can sack any of its directors.", "board_removes")]
    [InlineData("The members can boot a director whenever they like.", "members_remove")]
    [InlineData("Only the Chair lets new members in.", "admitted_by")]
    public void Silence_is_never_sure_while_a_reader_proposes_that_power(string clause, string question) =>
        Assert.False(Open([.. Main, clause]).Line(question) is { IsSilent: true, Certainty: "sure" });

    private static ByLawDocument Open(IEnumerable<string> clauses) =>
        TypedRules.Open(string.Join("\n\n", clauses.Select((clause, at) => $"{at + 1}. {clause}")));

    // The values that rest on a sentence, without their chances.
    private static List<string> Stated(IEnumerable<string> clauses)
    {
        var book = Open(clauses).Book;
        var rows =
            from row in book.Rows.Concat(book.Meetings.Where(meeting => meeting.Case is null).SelectMany(meeting => meeting.Rows))
            where
                row
                    is SeatRow
                        or SizeRow
                        or TermRow
                        or TermLimitRow
                        or RetirementRow
                        or RuleRow { HasFigure: true, IsInherited: false }
                        or PowerRow
            where !row.Sources.IsEmpty
            select $"{row.Key}: {(row is PowerRow ? "may" : FactWording.Of(row))}";
        return [.. rows.Distinct().Order(StringComparer.Ordinal)];
    }

    private sealed record Further(string Name, int Seats, int Years, int Quorum)
    {
        public string Id => BodyIds.For(Name);

        public string[] Clauses =>
            [
                $"The {Name} has {Seats} seats. The members elect the {Name} for {Years} years.",
                $"No member of the {Name} may serve more than two consecutive terms.",
                $"The quorum of the {Name} is {Quorum} of its members.",
                $"A decision of the {Name} needs two thirds of the votes cast.",
            ];

        public HashSet<string> Rows =>
            [
                $"{Id} size: {Seats}",
                $"{Id} term: {Years} years",
                $"{Id} limit: 2 terms",
                $"{Id} quorum: {Quorum} members",
                $"{Id} ordinary: two thirds of the votes cast",
            ];

        public static Further Draw(int seed)
        {
            var random = new Random(seed);
            return new(Names[seed % Names.Length], random.Next(15, 40), random.GetItems([2, 4, 5], 1)[0], random.Next(8, 14));
        }
    }
}
