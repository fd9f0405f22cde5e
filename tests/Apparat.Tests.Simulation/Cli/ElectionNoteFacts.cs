namespace Apparat.Tests;

/// <summary><c>check</c> says where the end of a term is simulated otherwise than its clause suggests.</summary>
public sealed class ElectionNoteFacts : AtTheConsole
{
    [Theory]
    [InlineData("Council elects Board", "APP711")]
    [InlineData("Council appoints Board", "APP712")]
    [InlineData("Council elects Board by block voting, from the slate of Chair", "APP713")]
    [InlineData("Council elects Board by block voting", "")]
    [InlineData("Council elects Board from the slate of Chair", "")]
    public async Task Each_surprise_gets_a_note_and_fails_nothing(string clause, string code)
    {
        var scenario = $$"""
            scenario: A club
            from: 2027-01-01
            until: 2030-12-31
            bodies:
              Council: {seats: 9, meets: yearly}
              Board: {seats: 5, term: 1 year, meets: monthly}
              Chair: {office of: Board}
            clauses:
              1: {{clause}}
              2: Board elects Chair
            people:
              Ann: {holds: [Board, Chair]}
            contenders: {people: [Ann]}
            """;

        var said = await Run("check", Write("scenario.yaml", scenario), "--json");

        var codes = said.Json["diagnostics"]!.AsArray().Select(note => (string)note!["code"]!);
        Assert.Equal(
            (ExitCode.Done, code),
            (said.Code, string.Concat(codes.Where(one => one.StartsWith("APP71", StringComparison.Ordinal))))
        );
    }
}
