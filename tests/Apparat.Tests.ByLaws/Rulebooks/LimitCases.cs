using static Apparat.Tests.MarkedRulebook;

namespace Apparat.Tests;

/// <summary>What may limit the first row of a <see cref="MarkedRulebook"/>: the other rows, or the words of its section.</summary>
public sealed class LimitCases
{
    private const string NextClause = "Next clause: ";

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/limits.txt", MemberType = typeof(CaseFile))]
    public void Other_rows_limit_a_row(string file, int number) => CaseFile.Holds(file, number, input => input.Select(Limits));

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/limiting-words.txt", MemberType = typeof(CaseFile))]
    public void The_words_of_its_section_limit_a_row(string file, int number) =>
        CaseFile.Holds(file, number, input => [Read(input[0], input[1..])]);

    [Theory]
    [InlineData("automatic admit", "Anyone who qualifies becomes a member, without a decision")]
    [InlineData("automatic expel", "No decision is needed to expel a member")]
    [InlineData("members call", "The members can force a meeting")]
    [InlineData("board call", "The Board can call a meeting of the members")]
    [InlineData("board elect-chair", "The Board can choose the Chair")]
    [InlineData("members elect", "The members can fill the seats on the Board")]
    [InlineData("board nominate", "The Board can put up candidates for its own seats")]
    [InlineData("chair nominate", "The Chair can put up candidates for the Board")]
    [InlineData("board vacancy", "The Board can fill its own vacancies")]
    [InlineData("board vacancy-chair", "The Board can choose a successor to the Chair")]
    [InlineData("board remove", "The Board can remove one of its own")]
    [InlineData("board remove-chair", "The Board can remove the Chair")]
    public void A_power_is_worded_by_its_holder_and_the_body_that_it_acts_on(string power, string words) =>
        Assert.Equal(words, new PowerWording(TypedRulebook.Of("")).Say(new(RuleKey.Parse(power)!)));

    private static Row FirstOf(Rulebook book) =>
        book.Rows.Concat(book.Meetings.SelectMany(meeting => meeting.Rows)).First(row => row is { Sources: [{ Id: "1" }] } and not GapRow);

    private static string Limits(string rows)
    {
        var book = MarkedRulebook.Of(rows);
        var limits = book.LimitsOf(FirstOf(book));
        return List([
            $"{limits.Leeway}",
            limits.IsLimited ? "limited" : "",
            limits.IsUnconditional ? "unconditional" : "",
            limits.SparesVoters ? "spares the voters" : "",
            limits.SeemsToSpareVoters && !limits.SparesVoters ? "seems to spare the voters" : "",
            limits.HasFairAppeal ? "a fair appeal" : "",
            limits.MayBeRestrained ? "may be restrained" : "",
            .. limits.All.Select(one =>
                $"“{one.Text}”{Cite(one.Sources)}{(limits.Conditions.Any(stated => stated.Text == one.Text) ? "" : "?")}"
            ),
        ]);
    }

    private static string Read(string rows, string[] sentences)
    {
        var section = sentences
            .Select(
                (words, at) =>
                    new Excerpt(
                        $"{at + 1}",
                        words.StartsWith(NextClause, StringComparison.Ordinal) ? "clause 2" : "clause 1",
                        words.Replace(NextClause, "", StringComparison.Ordinal)
                    )
            )
            .ToList();
        var book = MarkedRulebook.Of(rows);
        var reader = new LimitReader(_ => section, _ => ([], false), _ => false, new("Board", "Members", "Chair"));

        var row = reader.AddTo([FirstOf(book) with { Sources = [section[0]] }, .. book.Rows.Where(other => other.Sources[0].Id != "1")])[0];

        return List([
            $"{row.LeewayAsRead}",
            row.Unweighed.IsEmpty ? "" : $"not weighed{Cite(row.Unweighed)}",
            .. row.Conditions.Select(one => $"“{one.Text}”{Cite(one.Sources)}"),
            row is PowerRow { Trust: Trust.Unsupported, Key.Body: not BodyIds.Automatic } ? "not borne out" : "",
            row is RuleRow { NeedsOfficers: true } ? "needs officers" : "",
        ]);
    }

    private static string List(string[] parts) => string.Join(", ", parts.Where(part => part.Length > 0));
}
