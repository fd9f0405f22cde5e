using System.Globalization;

namespace Apparat.History;

/// <summary>Verdicts, days and facts as reports word them.</summary>
internal static class ClaimPhrases
{
    /// <summary>The verdicts in the order in which they are shown.</summary>
    public static readonly Verdict[] Order =
    [
        Verdict.Contradicted,
        Verdict.Contested,
        Verdict.Supported,
        Verdict.NotInTheRecord,
        Verdict.ForTheModel,
    ];

    public static string Of(Verdict verdict) =>
        verdict switch
        {
            Verdict.NotInTheRecord => "not in the record",
            Verdict.ForTheModel => "for the model",
            _ => verdict.ToString().ToLowerInvariant(),
        };

    public static string Heading(Verdict verdict) =>
        verdict switch
        {
            Verdict.Contradicted => "Contradicted by the record",
            Verdict.Contested => "Contested: sources disagree, or the verdict depends on how you understand the claim",
            Verdict.Supported => "Supported by the record",
            Verdict.NotInTheRecord => "Not in the record",
            _ => "How it worked: only the model can test these claims",
        };

    public static string Of(Confidence confidence) => confidence.ToString().ToLowerInvariant();

    /// <summary>Days in words; empty if there are none.</summary>
    public static string Of(Stretch? when)
    {
        if (when is not { } w)
            return "";
        if (w == Stretch.Of(w.From.Year))
            return w.From.ToString("yyyy", CultureInfo.InvariantCulture);
        if (w == Stretch.Of(w.From.Year, w.From.Month))
            return DateText.MonthOf(w.From);
        if (w.From.DayOfYear == 1 && w.Until == Stretch.Of(w.Until.Year).Until && w.Until < DateOnly.MaxValue)
            return $"{Of(Stretch.Of(w.From.Year))} to {Of(Stretch.Of(w.Until.Year))}";
        if (w.From.Day == 1 && !w.IsDay && w.Until < DateOnly.MaxValue && w.Until == Stretch.Of(w.Until.Year, w.Until.Month).Until)
            return $"{Of(Stretch.Of(w.From.Year, w.From.Month))} to {Of(Stretch.Of(w.Until.Year, w.Until.Month))}";
        return w.IsDay ? DateText.Said(w.From)
            : w.Until == DateOnly.MaxValue ? $"from {DateText.Said(w.From)}"
            : $"{DateText.Said(w.From)} to {DateText.Said(w.Until)}";
    }

    /// <summary>The days of a fact, no more exact than its row gives them.</summary>
    public static string DaysOf(RecordedFact fact)
    {
        if (fact.When is null || fact.Grounds.Dates is not { } dates)
            return Of(fact.When);
        if (dates.Start == dates.End)
            return Of(dates.Start);
        var start = dates.IsStartUnknown ? $"{Of(Stretch.Of(dates.Start.Until.Year))} or earlier" : Of(dates.Start);
        return dates.End is null ? $"from {start}" : $"{start} to {Of(dates.End)}";
    }

    /// <summary>Days as people write them: <c>23 Dec 1925</c>, <c>Apr 1922 to Apr 1923</c>.</summary>
    public static string When(string when) => string.Join(" to ", when.Split(" to ").Select(Day));

    private static string Day(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day.ToString("d MMM yyyy", CultureInfo.InvariantCulture)
        : DateOnly.TryParseExact(text, "yyyy-MM", CultureInfo.InvariantCulture, DateTimeStyles.None, out var month)
            ? month.ToString("MMM yyyy", CultureInfo.InvariantCulture)
        : text;

    /// <summary>A fact in a sentence: when, what, and on whose word.</summary>
    public static string Of(RecordedFact fact)
    {
        var when = DaysOf(fact);
        return $"{(when.Length > 0 ? $"{when}: " : "")}{Told(fact)}";
    }

    /// <summary>A fact with its date, but without its note and source.</summary>
    public static string InASentence(RecordedFact fact) =>
        fact.When is not { } when || NamesYearOf(when, fact.Text)
            ? $"{Writing.Capital(fact.Text).TrimEnd('.')}."
            : $"{Writing.Capital(fact.Text).TrimEnd('.')} ({DaysOf(fact)}).";

    /// <summary>A fact without its days.</summary>
    public static string Told(RecordedFact fact)
    {
        var note = fact.Grounds.Note.Length > 0 ? $"; {fact.Grounds.Note.TrimEnd('.')}" : "";
        return $"{(note.Length > 0 ? fact.Text.TrimEnd('.') : fact.Text)}{note} [{OnWhoseWord(fact)}]";
    }

    private static string OnWhoseWord(RecordedFact fact) =>
        !fact.Grounds.IsChecked ? Grounds.Unchecked
        : fact.Grounds.Sources.IsEmpty ? Of(fact.Grounds.Confidence)
        : $"{string.Join("; ", fact.Grounds.Sources)}: {Of(fact.Grounds.Confidence)}";

    /// <summary>The claims of a verdict counted in a sentence.</summary>
    public static string Summary(Ledger ledger)
    {
        var facts = ledger.Claims.Count(c => c.Verdict != Verdict.ForTheModel);
        string Verdicts(Verdict verdict) => $"{ledger.Count(verdict)} {(ledger.Count(verdict) == 1 ? "is" : "are")} {Of(verdict)}";
        var models = ledger.Count(Verdict.ForTheModel);
        return $"Apparat checked {Writing.Count(ledger.Claims.Length, "claim")} against {Writing.Count(ledger.Rows, "dated fact")}. "
            + $"Facts can settle {facts} of them: {string.Join(", ", Order[..4].Select(Verdicts))}."
            + (
                models == 0
                    ? ""
                    : $" The other {models} {(models == 1 ? "is" : "are")} about how something worked, which only the model can test."
            );
    }

    private static bool NamesYearOf(Stretch days, string text)
    {
        var digits = Invariant($"{days.From.Year}").Length;
        for (var at = 0; at + digits <= text.Length; at++)
        {
            if (
                char.IsAsciiDigit(text[at])
                && int.TryParse(text.AsSpan(at, digits), NumberStyles.None, CultureInfo.InvariantCulture, out var year)
                && year >= days.From.Year
                && year <= days.Until.Year
            )
                return true;
        }
        return false;
    }
}
