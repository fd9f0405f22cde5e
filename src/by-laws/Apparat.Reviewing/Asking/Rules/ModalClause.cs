namespace Apparat.Reviewing.Asking;

/// <summary>What a norm does. Of several signs in one norm, the earliest here decides: "may not" has "may" in it.</summary>
internal enum Force
{
    /// <summary>"Need not".</summary>
    Waives,
    Forbids,

    /// <summary>"Only members may".</summary>
    Reserves,
    Requires,
    Allows,

    /// <summary>A plain "shall", or no modal verb at all.</summary>
    States,
}

/// <summary>A part of a sentence with at most one modal verb, as stems.</summary>
/// <param name="Source">The sentence.</param>
/// <param name="Force">What it does.</param>
/// <param name="Subject">The words before the modal verb.</param>
/// <param name="Predicate">The modal verb and the words after it.</param>
/// <param name="Proviso">The words from "if", "unless" or the like on.</param>
internal sealed record ModalClause(RuleSentence Source, Force Force, string[] Subject, string[] Predicate, string[] Proviso)
{
    public string[] Main => [.. Subject, .. Predicate];

    public string[] Stems => [.. Subject, .. Predicate, .. Proviso];

    /// <summary>Whether the sentence goes on to take something back.</summary>
    public bool IsQualified { get; init; }

    public bool HasException => IsQualified || Proviso is ["except" or "unles" or "with", ..];

    public static IEnumerable<ModalClause> In(RuleSentence sentence)
    {
        var parts = Parts(sentence.Stems);
        var norms = parts.ConvertAll(part => Of(sentence, WithoutLink(part)));
        var subject = Array.Empty<string>();
        foreach (var (index, norm) in norms.Index())
        {
            // In "may attend but cannot vote" the second part has the subject of the first.
            subject =
                norm.Subject.Any(PassageSearch.IsTelling) || norm.Subject.Contains("no") ? norm.Subject : [.. subject, .. norm.Subject];
            yield return norm with
            {
                Subject = subject,
                IsQualified = parts.Zip(norms).Skip(index + 1).Any(later => norm.IsLimitedBy(later.First, later.Second)),
            };
        }
    }

    // "But shall report it" takes nothing from a permission, and "but may not vote" nothing from a ban.
    private bool IsLimitedBy(string[] words, ModalClause later) =>
        words.Take(2).Any(stem => stem is "except" or "provid")
        || (
            words.Take(2).Any(stem => stem is "but" or "however" or "though")
            && (
                Force == Force.Forbids
                    ? later.Force != Force.Forbids
                    : later.Force <= Force.Requires || words.Any(stem => stem is "not" or "only")
            )
        );

    private static List<string[]> Parts(string[] stems)
    {
        int[] cuts =
        [
            0,
            .. SignsIn(stems).Where(p => p.Entry == PermissionPhrase.Cut && p.Start > 0).Select(p => p.Start).Distinct().Order(),
            stems.Length,
        ];
        return [.. cuts.Zip(cuts.Skip(1), (from, to) => stems[from..to]).Where(part => WithoutLink(part).Any(PassageSearch.IsTelling))];
    }

    private static string[] WithoutLink(string[] part) =>
        [.. part.SkipWhile(stem => PhraseList.Permissions.Lists(PermissionPhrase.Link, stem))];

    // "Not less than" forbids nothing, and "provided for" sets no condition.
    private static List<FoundPhrase<PermissionPhrase>> SignsIn(string[] stems)
    {
        var found = PhraseList.Permissions.In(stems).ToList();
        var idle = found.Where(phrase => phrase.Entry == PermissionPhrase.Idiom).Select(phrase => phrase.Start).ToHashSet();
        return found.FindAll(phrase => phrase.End == phrase.Start + 1 || !idle.Contains(phrase.Start + 1));
    }

    private static ModalClause Of(RuleSentence sentence, string[] stems)
    {
        var found = SignsIn(stems);
        var signs = (
            from phrase in found
            where Enum.TryParse<Force>(phrase.Entry.Name, ignoreCase: true, out _)
            select (Force: Enum.Parse<Force>(phrase.Entry.Name, ignoreCase: true), phrase.Start, phrase.End)
        ).ToList();
        // "No member may" and "only members may" start before their verb.
        var verb =
            signs.Min(sign => (int?)(stems[sign.Start] is "no" or "neither" or "only" ? sign.End - 1 : sign.Start))
            ?? Math.Max(0, Array.FindIndex(stems, stem => stem is "is" or "are"));
        var end = found
            .Where(p => p.Entry == PermissionPhrase.Proviso && p.Start > verb)
            .Select(p => p.Start)
            .DefaultIfEmpty(stems.Length)
            .Min();
        // A condition can also come first, up to its comma.
        var start = PhraseList.Permissions.Lists(PermissionPhrase.Proviso, stems[0]) ? Array.LastIndexOf(stems, ",", verb) + 1 : 0;
        var force = signs.Where(sign => sign.Start < end).Min(sign => (Force?)sign.Force) ?? Force.States;
        return new(sentence, force, stems[Math.Min(start, verb)..verb], stems[verb..end], [.. stems[end..], .. stems[..start]]);
    }
}
