namespace Apparat.Reviewing;

/// <summary>
/// Says that a document has no rule on something. For a power that takes a gap in the rulebook, since it can be given in too many words.
/// For a subject such as pets or insurance, it takes a search that finds none of its words.
/// </summary>
internal sealed class SilenceAnswers(Inquiry asked, RuleIndex rules)
{
    private const string NoRule = "Apparat found no rule on this.";
    private const string NoWords = "The document seems to be silent on this: it has none of the usual words for the subject.";

    private bool IsOnPower =>
        asked.Subjects.Overlaps([Subject.Expel, Subject.Remove, Subject.Discipline, Subject.Admit, Subject.Amend, Subject.Vacancy])
        || PlainClaim.AskedIn(asked, rules.Book) is { Rule: not PlainClaim.Proxies };

    // In "who signs the rental contract?" the rent is only an example.
    private bool AsksWhoSignsOrKeepsRecords =>
        (asked.Cues.Contains(Cue.AskWho) && asked.AskedSubjects.Intersect([Subject.Sign, Subject.Records]).Any(deed => !IsAbsent(deed)))
        || (asked.AskedSubjects.Contains(Subject.Minutes) && !IsAbsent(Subject.Minutes));

    /// <summary>Null if the document may say something.</summary>
    public RuleAnswer? Find()
    {
        if (!rules.IsWhole)
            return null;
        if (FindGap() is { } gap)
            return new RuleAnswer(NoRule, RuleAnswer.Silent).RestingOn([], gap.Certainty);
        return !IsOnPower && !AsksWhoSignsOrKeepsRecords && LacksSubject()
            ? new RuleAnswer(NoWords, RuleAnswer.Silent).RestingOn([])
            : null;
    }

    private Row? FindGap()
    {
        if (!asked.NeedsFigure)
            return AskedRows.For(asked, rules) is [GapRow { IsConfirmed: true } gap] ? gap : null;
        if (!asked.IsPlain || new RowPicker(asked, rules).Listed is not { HasFigure: false, Sources: [] } listed)
            return null;
        var key = listed.Key with { Case = null };
        return listed.IsConfirmed
            ? listed
            : rules.Book.Rows.FirstOrDefault(row => row is GapRow { Certainty: Certainty.Sure } && row.Key == key);
    }

    private bool LacksSubject()
    {
        // In "what becomes of the dues if we disband?" the dues are not what is asked about.
        if (asked.Matter is Subject.Dissolve or Subject.Merge)
            return IsAbsent(asked.Matter.Value);
        if (asked.Stems is [])
            return AreAllAbsent(asked.Subjects);
        // In "who signs when we rent a hall?" the rent is only the occasion.
        string[] words = [.. asked.Asking.TakeWhile((stem, at) => at == 0 || stem != "when")];

        // Everyday words name a subject only loosely: "who draws up the budget?" is not about a draw.
        var takesEverydayWords = !asked.NeedsFigure && words is not ["who" or "wher" or "what", ..];
        return AreAllAbsent(PhraseList.Subjects.NamesIn(words, takesEverydayWords));
    }

    private bool AreAllAbsent(IEnumerable<Subject> subjects) =>
        subjects.Where(PhraseList.Subjects.IsMarked).ToList() is [_, ..] marked && marked.TrueForAll(IsAbsent);

    private bool IsAbsent(Subject subject) =>
        !rules.All.Any(sentence => sentence.About(subject) > 0)
        && !HasPower(subject)
        && PhraseList.Subjects.Words(subject, asked.Stems).All(IsUnheardOf);

    // A reader may have found it in other words, or in another language.
    private bool HasPower(Subject subject) =>
        rules.Book.Rows.Any(row => row is PowerRow && row.Id.StartsWith(subject.Name, StringComparison.Ordinal));

    // "Year end" names the fiscal year, but a document with both words may well answer the question.
    private bool IsUnheardOf(string[] phrase) =>
        Inquiry.TopicsIn(phrase) is var topics && (topics is [] || topics.Any(topic => !topic.Any(rules.Search.Has)));
}
