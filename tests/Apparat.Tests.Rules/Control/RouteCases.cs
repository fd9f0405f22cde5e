namespace Apparat.Tests;

/// <summary>What the search for routes counts, finds and tries for a <see cref="MarkedRulebook"/>.</summary>
public sealed class RouteCases
{
    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/routes.txt", MemberType = typeof(CaseFile))]
    public void Rows_give_their_routes_with_the_time_of_each_step(string file, int number) =>
        CaseFile.Holds(file, number, input => Told(ControlRows.Study(MarkedRulebook.Of(input[0]) with { IsReadByModel = true })));

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/ballots.txt", MemberType = typeof(CaseFile))]
    public void Rows_say_who_decides_on_the_candidates(string file, int number) =>
        CaseFile.Holds(file, number, input => Ballots(Organise(input[0])));

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/cuts.txt", MemberType = typeof(CaseFile))]
    public void The_mildest_change_against_a_chain_comes_first(string file, int number) =>
        CaseFile.Holds(file, number, input => Changes(Organise(input[0])));

    [Theory]
    [InlineData("read: board size=9|read: mayor outside=yes|guessed: chair size=1|model: board retire=3", "1 2 4")]
    [InlineData("read: board seats=2 by chair; the rest by members|read: chair seats=1 by board; some by members", "1")]
    [InlineData("read: board term=1 year|read: chair term=13 months|read: founder term=life|read: board retire=3", "1 3")]
    [InlineData("guessed: board body-name=Council|guessed: members body-name=Members", "1")]
    [InlineData("guessed: members body-name=Congress|members seats=all by chair", "1 2")]
    [InlineData("read: vet-by=board|read: board vet-free=yes|read: add-by=board|guessed: board add-free=yes|read: admit-by=board", "1 2")]
    [InlineData("read: expel-by=board|read: board expel-free=yes|guessed: appeal-by=members", "2")]
    [InlineData("read: quorum=10|board quorum=5", "2")]
    [InlineData("model: quorum=10|model: board size=9", "1 2")]
    public void Of_what_the_built_in_reader_finds_only_plain_rows_on_choosers_count(string rows, string clauses)
    {
        var settled = SettledRows.Of(MarkedRulebook.Of(rows));

        var cited = settled.Rows.Concat(settled.Meetings.SelectMany(meeting => meeting.Rows)).SelectMany(row => row.Sources);

        Assert.Equal(clauses, string.Join(' ', cited.Select(clause => clause.Id).Distinct().Order(StringComparer.Ordinal)));
    }

    private static Organisation Organise(string rows) => new(MarkedRulebook.Of(rows), new(), CancellationToken.None);

    private static IEnumerable<string> Told(ControlStudy study)
    {
        var answer = study.Answer(_ => []);
        return answer
            .Routes.SelectMany(route => route.Steps.Select(Told).Prepend(route.Text))
            .Concat(answer.NotCounted.Select(step => $"Not counted: {step.Sentence}"))
            .Concat(answer.Questions.Select(question => $"Asks {question.Id}"))
            .Concat(answer.Fixes.Select(fix => $"Fix: {string.Join(' ', fix.Changes)}"));
    }

    private static string Told(ControlStep step) => $"  {(step.When is "" ? "" : $"{step.When}: ")}{step.Sentence}";

    private static IEnumerable<string> Ballots(Organisation rules) =>
        from seats in rules.Board.Classes.Concat(rules[BodyIds.Chair].Classes)
        let ways = rules.ElectionOf(seats).Nominations.Select(way => way.Body.Id).DefaultIfEmpty("anybody")
        select $"{seats.Body.Id} by {seats.Chooser}: {string.Join(" or ", ways)}";

    private static IEnumerable<string> Changes(Organisation rules) =>
        Cuts.OfChain(rules).Select(cut => $"{cut.InWords(rules)} [{cut.Clause?.Id}]");
}
