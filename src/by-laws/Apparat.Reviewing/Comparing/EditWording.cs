using Apparat.English;

namespace Apparat.Reviewing.Comparing;

/// <summary>Says what an edit does to a sentence, with the old and the new words.</summary>
internal sealed class EditWording(string before, string after)
{
    private const int FewWords = 2;
    private const int Context = 4;
    private const int LongestSubject = 12;
    private const int LongestAction = 16;

    private static readonly HashSet<string> Negations = WordScanner.Set("not no never neither nor without");
    private static readonly HashSet<string> Conditions = WordScanner.Set("if unless provided except excluding only subject until when");
    private static readonly HashSet<string> Fillers = WordScanner.Set("a an the and or of by");
    private static readonly HashSet<string> Quantifiers = WordScanner.Set("any each every all");
    private static readonly HashSet<string> MakeUp = WordScanner.Set("consist consists composed comprise comprises comprised");
    private static readonly HashSet<string> References = WordScanner.Set("article section clause rule paragraph subsection chapter §");

    /// <summary>Whether an edit could change a rule: it is more than a few words that name no figure, actor or condition.</summary>
    public static bool IsMaterial(PhraseEdit edit) =>
        edit.Struck.Concat(edit.Inserted).ToList() is var all
        && (
            all.Count(IsContent) > 2 * FewWords
            || all.Exists(p => p.Kind > PhraseKind.Mark || Negations.Contains(p.Meaning) || Conditions.Contains(p.Meaning))
        );

    /// <summary>The power, duty or rule that a whole sentence brings or takes with it; null if that is not plain.</summary>
    public static string? OfWhole(string text, ComparedPhrase[] phrases, bool isAdded)
    {
        var at = Array.FindIndex(phrases, p => p.Kind == PhraseKind.Force || p.Text is "requires" or "needs");
        if (at is < 1 or > LongestSubject || at + 1 == phrases.Length)
            return null;
        var (subject, action) = (phrases[..at], phrases[(at + 1)..]);
        var isCut = action.Length > LongestAction + FewWords;
        var (who, what) = (Quote(text, subject), Quote(text, isCut ? action[..LongestAction] : action, isCut ? " …" : ""));
        if (
            !(subject.Any(p => p.Kind == PhraseKind.Actor) || (subject.Any(IsContent) && action.Any(p => p.IsFigure)))
            || subject.Any(p => Conditions.Contains(p.Meaning) || Negations.Contains(p.Meaning))
        )
            return null;
        // Only somebody who is named at the start of an active sentence acts in it.
        var acts =
            subject.SkipWhile(p => Fillers.Contains(p.Meaning) || Quantifiers.Contains(p.Text.ToLowerInvariant())).FirstOrDefault()?.Kind
                == PhraseKind.Actor
            && action[0].Meaning is not ("be" or "have" or "consist" or "serve" or "also");
        return (acts ? phrases[at].Meaning : null, isAdded) switch
        {
            (ComparedPhrase.May, _) => $"A power is {(isAdded ? "given to" : "taken from")} {who}: to {what}.",
            (ComparedPhrase.Must, _) => $"A duty is {(isAdded ? "laid on" : "lifted from")} {who}: to {what}.",
            (ComparedPhrase.MustNot, _) => $"A ban is {(isAdded ? "laid on" : "lifted from")} {who}: not to {what}.",
            (_, true) => $"From now on {who} {phrases[at].Meaning} {what}.",
            _ => $"The rule is dropped that {who} {phrases[at].Meaning} {what}.",
        };
    }

    /// <summary>The old and the new quorum, each whole; null unless both versions end by saying what it is.</summary>
    public string? OfQuorum(ComparedPhrase[] old, ComparedPhrase[] now) =>
        (QuorumIn(old), QuorumIn(now)) is ([_, ..] was, [_, ..] @is) && !Terms(was).SetEquals(Terms(@is))
            ? $"The quorum changes from {Quote(before, was)} to {Quote(after, @is)}."
            : null;

    /// <summary>Whether both versions say of whom a body is made up, and differ in a figure or an actor.</summary>
    public static bool ChangesMakeUp(ComparedPhrase[] old, ComparedPhrase[] now) =>
        SaysMakeUp(old) && SaysMakeUp(now) && !Terms(old).SetEquals(Terms(now));

    /// <summary>The figures and actors that only one version of a sentence has.</summary>
    public static IEnumerable<string> OfRewriting(ComparedPhrase[] old, ComparedPhrase[] now)
    {
        return Only(old, now, "It no longer has").Concat(Only(now, old, "It now has")).Prepend("The sentence is rewritten.");

        static string[] Only(ComparedPhrase[] one, ComparedPhrase[] other, string lead) =>
            one.Where(p => p.Kind > PhraseKind.Mark).ExceptBy(other.Select(p => p.Meaning), p => p.Meaning).ToList() is [_, ..] own
                ? [$"{lead} {Writing.List(own.Select(p => $"“{p.Text}”"))}."]
                : [];
    }

    public IEnumerable<string> Say(PhraseEdit edit)
    {
        var (old, now) = (Quote(before, edit.Struck), Quote(after, edit.Inserted));
        if (!edit.Struck.Any(p => p.Kind != PhraseKind.Mark))
            return [$"{What(edit.Inserted)} added{Place(after, edit.Inserted)}: {now}."];
        if (!edit.Inserted.Any(p => p.Kind != PhraseKind.Mark))
            return [$"{What(edit.Struck)} removed{Place(before, edit.Struck)}: {old}."];
        var pairs = (
            from struck in edit.Struck.Where(p => p.Kind > PhraseKind.Mark).GroupBy(Family)
            let inserted = edit.Inserted.Where(p => Family(p) == struck.Key).ToList()
            where struck.Count() == 1 && inserted.Count == 1 && struck.First().Meaning != inserted[0].Meaning
            // A name that only moves within the sentence takes nobody's place.
            where struck.Key != PhraseKind.Actor || !before.Contains(inserted[0].Text, StringComparison.Ordinal)
            select (Old: struck.First(), New: inserted[0])
        ).ToList();
        var rest = edit.Struck.Concat(edit.Inserted).Where(IsContent).Count() - (2 * pairs.Count);
        // In a longer rewording the two figures or names need not play the same part.
        return pairs.Count == 0 || rest > 2 * FewWords ? [$"The words {old} become {now}."]
            : rest == 0 ? pairs.Select(pair => Replaced(pair.Old, pair.New, edit, $"“{pair.Old.Text}” becomes “{pair.New.Text}”"))
            : [Replaced(pairs[0].Old, pairs[0].New, edit, $"{old} becomes {now}")];
    }

    private static HashSet<string> Terms(ComparedPhrase[] phrases) =>
        [.. phrases.Where(p => p.Kind > PhraseKind.Mark).Select(p => p.Meaning)];

    private static bool SaysMakeUp(ComparedPhrase[] phrases) =>
        phrases
            .Zip(phrases.Skip(2))
            .Any(pair => MakeUp.Contains(pair.First.Meaning) || pair is ({ Text: "constitute" }, { Kind: PhraseKind.Actor }))
        && !phrases.Any(p => p.Meaning == "quorum");

    private static ComparedPhrase[] QuorumIn(ComparedPhrase[] phrases) =>
        phrases.SkipWhile(p => p.Meaning != "quorum").Skip(1).SkipWhile(p => p.Kind == PhraseKind.Force).ToArray()
            is [{ Text: "is" or "be" }, .. var rest]
        && !phrases.Any(p => p.Meaning is "if" or "when" or "unless")
        && !rest.Any(p => p.Kind == PhraseKind.Force)
            ? rest
            : [];

    // A quorum of five may become a tenth.
    private static PhraseKind Family(ComparedPhrase phrase) => phrase.Kind == PhraseKind.Share ? PhraseKind.Number : phrase.Kind;

    private string Replaced(ComparedPhrase old, ComparedPhrase now, PhraseEdit edit, string words)
    {
        var direction = old.Kind == now.Kind && now.Size - old.Size is { } difference ? difference.CompareTo(0) : 0;
        var lead = edit.Inserted.Offset > 0 ? edit.Inserted.Array![edit.Inserted.Offset - 1].Meaning : "";
        var what = (now.Kind, direction) switch
        {
            (PhraseKind.Force, _) => $"What was {Force(old)} is now {Force(now)}",
            (PhraseKind.Actor, _) => "Another body or person is named",
            (PhraseKind.Number, _) when References.Contains(Inflection.Singular(lead)) => "A reference changes",
            (PhraseKind.Period, not 0) => $"A period gets {(direction > 0 ? "longer" : "shorter")}",
            (_, 0) => $"A {Noun(old.Kind)} changes",
            _ => $"A {Noun(old.Kind)} {(direction > 0 ? "rises" : "falls")}",
        };
        return $"{what}: {words}{Place(after, edit.Inserted)}.";
    }

    private static string What(ArraySegment<ComparedPhrase> phrases) =>
        phrases.Where(IsContent).ToList() switch
        {
            [var only] when Negations.Contains(only.Meaning) => "A negation is",
            [var first, ..] when Conditions.Contains(first.Meaning) => "A condition or exception is",
            [_, ..] all when all.TrueForAll(p => p.Kind == PhraseKind.Actor) => "A body or person is",
            [{ IsFigure: true } only] => $"A {Noun(only.Kind)} is",
            _ => "Words are",
        };

    private static string Place(string text, ArraySegment<ComparedPhrase> phrases) =>
        phrases.Offset == 0
            ? " at the start"
            : $" after {Quote(text, new ArraySegment<ComparedPhrase>(phrases.Array!)[Math.Max(0, phrases.Offset - Context)..phrases.Offset])}";

    private static string Quote(string text, ArraySegment<ComparedPhrase> phrases, string end = "") =>
        phrases.Count == 0 ? "" : $"“{text[phrases[0].Start..phrases[^1].End].Trim(',', ';', '.', ' ')}{end}”";

    private static bool IsContent(ComparedPhrase phrase) => phrase.Kind != PhraseKind.Mark && !Fillers.Contains(phrase.Meaning);

    private static string Noun(PhraseKind kind) => kind.ToString().ToLowerInvariant();

    private static string Force(ComparedPhrase force) =>
        force.Meaning switch
        {
            ComparedPhrase.May => "allowed",
            ComparedPhrase.Must => "required",
            _ => "forbidden",
        };
}
