using static Apparat.Tests.MarkedRulebook;

namespace Apparat.Tests;

/// <summary>Who is who and who chooses whom, by both built-in readers. "…" stands for the rest of whole by-laws.</summary>
public sealed class ReadChooserCases
{
    private static readonly string Rest = $"\n\n{string.Join(' ', Enumerable.Repeat("boats and oars", 135))}.";

    private static ScenarioDraft Club { get; } =
        TypedRules
            .Open("The Congress elects the Board. The Board elects the Chair. Only the Chair may nominate candidates for the Board.")
            .Draft;

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/choosers.txt", MemberType = typeof(CaseFile))]
    public void A_text_gives_the_choosers_of_the_page_and_of_the_rows(string file, int number) => CaseFile.Holds(file, number, Read);

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/names.txt", MemberType = typeof(CaseFile))]
    public void A_text_says_who_is_who(string file, int number) =>
        CaseFile.Holds(file, number, input => [$"{Rowers.Read(string.Join(' ', input)).FindRoles(CancellationToken.None)}"]);

    [Theory]
    [InlineData("The Mayor appoints the Board", "Mayor > chooses > board (outside)")]
    [InlineData("The parents elect three directors", "Parents > chooses 3 > board (voters)")]
    [InlineData("The Board elects the Warden for life", "board > chooses > Warden (for life)")]
    [InlineData(
        "The Mayor and the Chair appoint the Board",
        "Mayor > chooses > board (outside)|Mayor > chooses some > board (outside)|Chair > chooses some > board"
    )]
    [InlineData("Each branch elects two delegates to the Congress", "Branches > chooses > Congress (voters)")]
    [InlineData("The Bishop may veto any candidate for the Board", "Bishop > vets > board (outside)")]
    [InlineData(
        "The Board does not elect the Chair. The members do not elect the Board",
        "not board > chooses > Chair|not members > chooses > board"
    )]
    [InlineData("The Chair may not remove directors", "not Chair > replaces > board")]
    [InlineData("The Board may not expel anyone", "not board > admits > members")]
    [InlineData("Any member may nominate candidates", "not Chair > nominates > Board")]
    public void A_persons_words_give_their_links(string words, string links) =>
        Assert.Equal(links.Split('|'), new PlainLinkReader(Club.Reading, words, CancellationToken.None).Read().Select(InWords));

    private static string InWords(PlainLink said) =>
        $"{(said.IsDenied ? "not " : "")}{said.Link with { Seats = said.Link.Seats is 0 ? null : said.Link.Seats }}"
        + $"{(said.IsFromOutside ? " (outside)" : "")}{(said.IsFromElectorate ? " (voters)" : "")}"
        + (said.IsForLife ? " (for life)" : "");

    // A line with "=" is confirmed afterwards.
    private static IEnumerable<string> Read(string[] input)
    {
        var lines = input.ToLookup(line => line.Contains('=', StringComparison.Ordinal));
        var text = string.Join('\n', lines[false].Select((line, at) => line == "…" ? Rest : $"{at + 1}. {line}"));
        var page = lines[true].Aggregate(TypedRules.Open(text), (byLaws, rule) => byLaws.Confirm(rule)).Draft.Page;
        return
        [
            .. from question in new[] { RuleQuestion.BoardChosenBy, RuleQuestion.ChairChosenBy, RuleQuestion.BoardRemoves }
            let fact = page[question]
            where !fact.Answer.Value.IsSilent
            select $"{fact.Id}: {fact.Answer.Value.Text}, {fact.Certainty}{Cite(fact.Answer.Passages.Select(passage => passage.Excerpt))}",
            .. from row in page.Rulebook.Rows
            where row is SeatRow or OutsideRow or ElectorateRow or TermRow { IsForLife: true } or ProxyRow { AreAllowed: true }
            let cited = row is SeatRow seats ? seats.Groups.Select(own => own.Source).OfType<Excerpt>() : row.Sources
            select $"{row.Key}={FactWording.Of(row)}, {row.Certainty}{(row.StandsAlone ? ", stands alone" : "")}{Cite(cited)}",
        ];
    }
}
