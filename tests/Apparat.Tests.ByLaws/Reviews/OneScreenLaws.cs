using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>What holds for the short review of any by-laws: its parts agree, it invents no figure, and it clears nobody on a guess.</summary>
public sealed partial class OneScreenLaws
{
    private const int Texts = 60;

    private const string Unread =
        "Whenever the annual gathering has closed, such persons as have in the customary manner been put forward to sit on the Board shall be "
        + "deemed elected in whatever order the returning officer thinks proper.";

    private static readonly string[] Choosers =
    [
        "The members elect the directors.",
        "The directors are elected at the annual meeting.",
        "The Board elects its own successors.",
        "The Chair appoints the directors. The Board elects the Chair.",
        "The Mayor appoints the directors.",
        "The members elect the delegates. The delegates elect the directors.",
        "The members elect the directors. Only the Board may nominate candidates.",
        "The members elect the directors. For as long as it owns a lot, nothing in these rules limits the right of the Developer to appoint the Board.",
    ];

    private static readonly string[] Others =
    [
        "The Board may expel a member by majority vote.",
        "The Board may amend these rules by majority vote.",
        "The Board may appoint additional directors.",
        "The Board fills vacancies.",
        "The Board may remove the Chair by a two-thirds vote.",
        "Any person may become a member by paying the fee.",
        "The Board may remove a director by majority vote.",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, Texts)];

    [GeneratedRegex(@"\d+(?= seats)|(?<=\d of )\d+|(?<=for )\d+(?= years)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex SizeOrTerm { get; }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void The_parts_of_a_review_agree_and_invent_nothing(int seed)
    {
        var random = new Random(seed);
        int? size = random.Next(2) == 0 ? null : random.GetItems([5, 7, 11], 1)[0];
        int? term = random.Next(2) == 0 ? null : random.GetItems([2, 4], 1)[0];
        var hasUnread = random.Next(3) == 0;
        string[] sentences =
        [
            size is null ? "A Board runs the Society." : $"A Board of {size} directors runs the Society.",
            Choosers[seed % Choosers.Length],
            term is null ? "Dogs must be kept on a lead." : $"Directors serve for {term} years.",
            .. Others.Where(_ => random.Next(2) == 0),
            hasUnread ? Unread : "The year ends in March.",
        ];
        var text = string.Join('\n', sentences.Select((sentence, at) => $"{at + 1}. {sentence}"));

        var review = TypedRules.Open(text, file: "rules.md").Review(TestContext.Current.CancellationToken);

        AssertOneChooser(review);
        AssertNoInventedFigure(review, size, term);
        var screen = ReviewText.Usual.InBrief(review, failOn: null);
        Assert.DoesNotMatch(@"--confirm|\[\d\]|\((certain|likely)\)|Check:", screen);
        Assert.InRange(review.AfterOpening.Count(), 0, 3);
        if (hasUnread && review.Chain!.Likely == ChainEnd.Members)
            Assert.Matches("does not rule out a circle|cannot tell which of these sentences applies", screen);
        if (text.Contains("Developer", StringComparison.Ordinal))
            Assert.Matches(@"right\s+of\s+the\s+Developer", screen);
    }

    private static void AssertOneChooser(ByLawReview review)
    {
        var (chain, drawn) = (review.Chain!, review.Chain!.AsDrawn());
        var top = drawn.Links.FirstOrDefault(link => link.IsOnMainLine)?.From;
        if (chain.NamesTwoChoosers)
            Assert.Equal((null, null), (top, drawn.Years));
        else if (chain is { Ends: ChainEnd.Unknown, Likely: ChainEnd.Appointer or ChainEnd.Shared })
            Assert.Equal(("Who chooses the Board?", null), (chain.Text, top));
        else if (chain.Likely != ChainEnd.Unknown)
        {
            Assert.Contains(top!, chain.Text, StringComparison.OrdinalIgnoreCase);
            Assert.DoesNotContain("Who?", $"{ChainRing.Of(chain)!.Figure}", StringComparison.Ordinal);
        }

        if (drawn.Years?.Holder is { } holder)
            Assert.Contains(drawn.Links, link => link.From == holder);
        var statements = string.Join('\n', review.AfterOpening.Select(point => point.Statement));
        if (chain.Likely != ChainEnd.Unknown && !drawn.Links.Any(link => link.From == link.To))
            Assert.DoesNotContain("own successors", statements, StringComparison.Ordinal);
        if (chain.Likely != ChainEnd.Unknown && !drawn.Links.Any(link => link.From == "Members"))
            Assert.DoesNotMatch("before an election|decide an election|Members elected|choose the voters", statements);
    }

    private static void AssertNoInventedFigure(ByLawReview review, int? size, int? term)
    {
        var shown =
            $"{ChainRing.Of(review.Chain!)?.Figure} {ReviewText.Usual.Years(review)} {ReviewText.Usual.InBrief(review)}".ReplaceLineEndings(
                " "
            );

        Assert.All(SizeOrTerm.Matches(shown), figure => Assert.Contains(figure.Value, new[] { $"{size}", $"{term}" }));
        if (size is null)
            Assert.DoesNotMatch(@"\d votes", shown);
        if (size is null || term is null)
            Assert.DoesNotMatch("[●○]|data-year", shown);
    }
}
