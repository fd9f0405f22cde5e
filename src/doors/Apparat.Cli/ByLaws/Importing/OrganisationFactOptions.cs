using System.Globalization;

namespace Apparat.Cli;

/// <summary>What a document does not say and its user knows: the options that <c>import</c> and <c>lint</c> share.</summary>
internal sealed class OrganisationFactOptions
{
    private const int MostSeats = 10_000;

    private readonly Option<string?> law = SharedOptions.Text(
        "--law",
        "LAW",
        $"The law that the organisation is under: {string.Join(", ", ByLawOptions.LawIds)}. If you leave it out, the one that the document says it is under."
    );
    private readonly Option<int?> members = SharedOptions.Value<int?>(
        "--members",
        "N",
        "For a document: how many members the organisation has."
    );
    private readonly Option<string?> turnout = SharedOptions.Text(
        "--turnout",
        "SHARE",
        "For a document: how many of the members come to a meeting, such as 20%."
    );
    private readonly Option<string[]> seats = SharedOptions.Texts(
        "--seats",
        "BODY=N",
        "For a document: how many seats a body has today, such as Board=9, or just 9."
    );
    private readonly Option<bool> together = SharedOptions.Flag(
        "--together",
        "Read the documents as one set of rules, such as a constitution and its by-laws."
    );

    public OrganisationFactOptions() => law.AcceptOnlyFromAmong(ByLawOptions.LawIds);

    private Option[] All => [law, members, turnout, seats, together];

    /// <summary>Adds those whose name the command does not use for something else.</summary>
    public void AddTo(Command command)
    {
        foreach (var option in All.ExceptBy(command.Options.Select(own => own.Name), option => option.Name).ToList())
            command.Options.Add(option);
    }

    /// <summary>For a command that was given no document.</summary>
    public void RefuseAny(ParseResult parse)
    {
        if (Array.Find(All, option => parse.GetResult(option) is { Implicit: false }) is { } given)
            throw new UsageException(
                $"{given.Name} applies to a document such as by-laws.docx. In a scenario, change \"bodies\" or \"under\" instead."
            );
    }

    public bool AreTogether(ParseResult parse) => parse.GetValue(together);

    public ByLawOptions Read(ParseResult parse) =>
        new()
        {
            Law = parse.GetValue(law),
            Members = parse.GetValue(members) is < 1 ? throw new UsageException("--members must be at least 1.") : parse.GetValue(members),
            Turnout = parse.GetValue(turnout) is { } share ? Share(share) : null,
            Seats = Array.ConvertAll(parse.GetValue(seats) ?? [], Seats),
        };

    private static double Share(string text) =>
        double.TryParse(text.TrimEnd('%', ' '), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
        && (text.EndsWith('%') ? number / 100 : number) is > 0 and <= 1 and var share
            ? share
            : throw new UsageException($"--turnout takes a share such as 20% or 0.2, not \"{text}\".");

    private static (string? Body, int Seats) Seats(string text)
    {
        var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
        return int.TryParse(parts[^1], CultureInfo.InvariantCulture, out var number) && number is >= 1 and <= MostSeats
            ? (parts is [var body, _] ? body : null, number)
            : throw new UsageException($"--seats takes a body and a number from 1 to {MostSeats}, such as Board=9, not \"{text}\".");
    }
}
