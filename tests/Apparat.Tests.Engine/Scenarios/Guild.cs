namespace Apparat.Tests;

/// <summary>A small organisation in which nobody leaves by chance, so that every change of a seat is due to a rule.</summary>
internal static class Guild
{
    public const string Board = "Board: {seats: 3, each: Director, rank: 1, turnover: 0}";

    public const string People =
        "Anna: {holds: Board, born: 1950-06-15}; Bert: {holds: Board}; Carl: {holds: Board}; Dora: {born: 2004-03-10}";

    /// <summary>Lines are separated by semicolons; clauses are numbered from 1.</summary>
    public static string Text(string clauses, string bodies = Board, string people = People, string more = "") =>
        $$"""
            scenario: A guild
            from: 2020-01-01
            until: 2022-12-31
            bodies:
              Members: {count: 100, turnout: 0.5}
              {{Lines(bodies.Split("; "))}}
            people:
              {{Lines(people.Split("; "))}}
            contenders: [Anna, Bert, Carl]
            clauses:
              {{Lines(clauses.Split("; ").Select((c, i) => $"{i + 1}: {c}"))}}
            {{more}}
            """;

    public static Scenario With(string clauses, string bodies = Board, string people = People, string more = "") =>
        Stage.Read(Text(clauses, bodies, people, more));

    private static string Lines(IEnumerable<string> lines) => string.Join("\n  ", lines);
}
