namespace Apparat.Tests;

/// <summary>No rule is silent: it changes what happens in some history, or it is told as not played.</summary>
public sealed class EffectFacts
{
    private const int Runs = 40;

    private const string Society = """
        scenario: A sports association
        from: 2020-01-01
        until: 2025-12-31
        step: month
        organs:
          Members:        {count: 200, turnout: 0.3, each: Member, meets: yearly, source: declared}
          Annual Meeting: {of: [Members], meets: yearly, source: declared}
          Board:          {seats: 7, each: Director, meets: monthly, term: until next Members, rank: 2, turnover: 0.01, source: declared}
          Chair:          {office of: Board, term: until next Board, source: declared}
          Treasurer:      {seats: 1, rank: 1, pool: [Board], term: 12 months, source: declared}
          Committee:      {seats: 5, each: Committee Member, meets: quarterly, rank: 1, term: 12 months, pool: [Board], source: declared}
        people:
          Ada:   {holds: [Board, Chair, Committee], source: declared}
          Basil: {holds: [Board, Committee], source: declared}
          Celia: {holds: [Board, Treasurer], source: declared}
        contenders: {people: [Ada, Basil, Celia], source: declared}
        cadres:     {number: 80, called: an outsider, source: declared}
        branches: {number: 4, members: 50, ties: 0.4, leanings: {Ada: 0.3, Basil: 0.3, Celia: 0.2}, source: declared}
        issues:
          Spending: 0 [declared]
        traits:
          heads:
            prestige:   {base: "0.2..0.8", source: declared}
            competence: {base: "normal(0, 0.3)", source: declared}
            Spending:   {base: "-0.8..0.8", source: declared}
          cadres:
            prestige:   {base: "0.05..0.3", source: declared}
            competence: {base: "normal(0, 0.3)", source: declared}
            Spending:   {base: "-0.8..0.8", source: declared}
        clauses:
          1: Members elect Board by majority [declared]
          2: Board elects Chair by majority, from Board [declared]
          3: Board dismisses any Director by two thirds [declared]
          4: Board decides policy by majority [declared]
          5: Board elects Committee by majority [declared]
          6: Board elects Treasurer by majority [declared]
          7: Committee dismisses Treasurer by majority [declared]
          9: "SENTENCE [declared]"
        outcomes:
          rules(X):  X sits in Board and no other living contender does [declared]
        measures:
          - patronage of each contender in Board
        """;

    [Theory]
    [InlineData("Committee confirms Treasurer")]
    [InlineData("Committee sets the agenda of Board")]
    [InlineData("Chair sets the agenda of Committee")]
    [InlineData("Chair vetoes decisions of Board")]
    [InlineData("Chair breaks ties in Board")]
    [InlineData("Chair breaks ties in Board, besides voting")]
    [InlineData("Chair only breaks ties in Board")]
    [InlineData("Board needs 5 Directors")]
    [InlineData("Members need 70 Members")]
    [InlineData("Board expels any Member by two thirds")]
    [InlineData("Board suspends any Member by two thirds")]
    [InlineData("Board suspends any Director by majority")]
    [InlineData("Board censures Board")]
    [InlineData("Members dismiss any Director by majority")]
    [InlineData("Treasurer must hold Board")]
    [InlineData("Chair must have held Treasurer")]
    [InlineData("Treasurer may not be held together with Committee")]
    [InlineData("Directors must hold Members")]
    [InlineData("each Director serves at most 2 consecutive terms")]
    [InlineData("one third of Board retires at each Members")]
    [InlineData("Board enlarges Board")]
    [InlineData("Board fills vacancies of Board until next Members")]
    [InlineData("Board coopts Board by majority")]
    [InlineData("Committee steps up to Board")]
    [InlineData("the longest-serving member of Board takes Treasurer")]
    [InlineData("Treasurer sits in Board ex officio")]
    [InlineData("Treasurer sits in Board without a vote")]
    [InlineData("Board admits Members by majority")]
    [InlineData("Members of at least 90 days vote")]
    [InlineData("Members vote by proxy, at most 3 each")]
    [InlineData("Chair controls the files of Committee")]
    [InlineData("Chair enrols members")]
    [InlineData("Chair stands in for Treasurer")]
    [InlineData("Committee forbids factions")]
    [InlineData("Chair offers to resign to Board")]
    [InlineData("Chair convenes Members")]
    [InlineData("Chair convenes Board")]
    [InlineData("Board calls special meetings of Members")]
    [InlineData("10% of Members call a meeting of Members")]
    [InlineData("2 Board calls a meeting of Board")]
    [InlineData("Members vote to remove any Director by majority, on petition of 10% of Members")]
    [InlineData("Board condemns deviations")]
    [InlineData("Directors serve at the pleasure of Members")]
    [InlineData("Chair dismisses Committee")]
    [InlineData("Chair appoints Treasurer with the consent of Board")]
    [InlineData("Chair appoints Treasurer, unless Board objects within 30 days")]
    [InlineData("Chair appoints Treasurer until next Board confirms")]
    [InlineData("Board elects Treasurer from Members")]
    [InlineData("Treasurer is drawn by lot")]
    [InlineData("Committee exiles the expelled")]
    [InlineData("Committee readmits those who recant")]
    [InlineData("a Director absent from 3 meetings in a row leaves Board")]
    [InlineData("Members override Chair by majority")]
    [InlineData("when adjourned, Members need whoever is present")]
    [InlineData("Board acts for Members between meetings")]
    [InlineData("Members dismiss any Director by majority, with 28 days notice")]
    [InlineData("Board elects Treasurer with 28 days notice")]
    [InlineData("Board elects Treasurer in secret")]
    [InlineData("Board elects Treasurer, ties by lot")]
    [InlineData("Board elects Treasurer, at most 1 at a time")]
    [InlineData("Board elects Treasurer from the nominations")]
    [InlineData("Members elect Board by single transferable vote")]
    [InlineData("Chair publishes for Committee")]
    public void A_rule_changes_some_history_or_is_told_as_not_played(string sentence)
    {
        var read = Reading.Text(Society.Replace("SENTENCE", sentence, StringComparison.Ordinal));
        read.ShouldRead();
        var scenario = read.Scenario!;
        if (NotPlayed.In(scenario).Any(n => n.Provisions.Any(p => p.StartsWith('9'))))
            return;
        var without = scenario.Struck("9");

        Assert.Contains(Enumerable.Range(0, Runs), run =>
            Histories.Tell(scenario, 1, run).Fingerprint != Histories.Tell(without, 1, run).Fingerprint
        );
    }
}
