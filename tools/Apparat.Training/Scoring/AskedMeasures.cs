using Apparat.Importing;

namespace Apparat.Training.Scoring;

/// <summary>Compares the verdicts on members' questions with their labels.</summary>
internal static class AskedMeasures
{
    public static readonly string[] Names = ["right", "wrong"];

    /// <summary>The draft is null if the document could not be read.</summary>
    public static IEnumerable<Outcome> Judge(ScenarioDraft? draft, IEnumerable<LabelRow> rows)
    {
        var answerer = draft is not null && rows.Any() ? MemberQuestions.About(draft) : null;
        return rows.SelectMany(row => Judge(answerer?.Answer(MemberQuestions.Read(draft!, row.Id)).Verdict, row.Answer));
    }

    // A question for a clause has no right verdict. It can be answered wrongly only by calling the document silent.
    public static IEnumerable<Outcome> Judge(string? verdict, string expected)
    {
        if (expected != "clause")
            yield return new("right", verdict == expected);
        if (expected == "clause" ? verdict == "silent" : verdict is not null)
            yield return new("wrong", verdict != expected);
    }
}
