using System.Globalization;

namespace Apparat.ByLaws;

/// <summary>What was typed into a field. Each way to read it gives null for nothing, and a <see cref="ByLawException"/> for a mistake.</summary>
internal sealed class FieldValue(string key, string typed)
{
    public const int MostLetters = 20_000;
    private const int MostPeople = 1_000_000_000;

    public string[] Lines { get; } =
        typed.Length > MostLetters
            ? throw new ByLawException(
                Invariant($"\"{key}\" takes at most {MostLetters:N0} characters. Attach a longer text to the minutes.")
            )
            : string.Concat(PlainText.Of(typed.ReplaceLineEndings("\n")).Select(c => char.IsControl(c) && c != '\n' ? ' ' : c))
                .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public string? Text => Lines is [] ? null : string.Join('\n', Lines);

    public string? Line => Lines is [] ? null : string.Join(' ', Lines);

    public int? People() =>
        Line is null ? null
        : int.TryParse(Line, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= MostPeople ? number
        : throw Refuse("a whole number such as 30", Line);

    public decimal? Votes() => Line is null ? null : VotesIn(Line);

    /// <summary>Votes that may be added to a number of people.</summary>
    public decimal? FewVotes() => Votes() > MostPeople ? throw Refuse("a smaller number", Line!) : Votes();

    public DateOnly? Day() => Line is null ? null : DayIn(Line);

    public DateOnly[] Days() => Array.ConvertAll(Lines, DayIn);

    public T? Choice<T>()
        where T : struct, Enum =>
        Line is null ? null
        : Line.All(char.IsLetter) && Enum.TryParse<T>(Line, ignoreCase: true, out var choice) ? choice
        : throw Refuse(Writing.List(Enum.GetNames<T>(), "or").ToLowerInvariant(), Line);

    public bool? YesOrNo() =>
        Line?.ToLowerInvariant() switch
        {
            null => null,
            "yes" => true,
            "no" => false,
            _ => throw Refuse("yes or no", Line),
        };

    public Nominee[] Nominees() => Array.ConvertAll(Lines, NomineeIn);

    public ExceptionAnswer[] Answers() =>
        Array.ConvertAll(Lines, line =>
            line.ToLowerInvariant().Split('=', StringSplitOptions.TrimEntries) is [var id, ("yes" or "no") and var answer]
                ? new ExceptionAnswer(id, answer == "yes")
                : throw Refuse("an id and yes or no, such as amend-a=no", line)
        );

    private Nominee NomineeIn(string line) =>
        line.LastIndexOf('=') is > 0 and var at ? new(line[..at].Trim(), new FieldValue(key, line[(at + 1)..]).Votes())
        : new Nominee(line) is { EndsInNumber: false } named ? named
        : throw new ByLawException($"Put = before the votes, as in Ada=17. If the number is part of the name, write \"{line}=\".");

    private decimal VotesIn(string text) =>
        decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) && number < long.MaxValue
            ? number
            : throw Refuse("a number of votes such as 1200 or 33.5", text);

    private DateOnly DayIn(string text) =>
        DateText.Span(text) is var (first, last) && first == last && MeetingPlanner.CanPlan(first)
            ? first
            : throw Refuse("a day such as 2027-04-20 or 20 April 2027", text);

    private ByLawException Refuse(string wanted, string text) => new($"\"{key}\" takes {wanted}, not \"{text}\".");
}
