namespace Apparat.Sentences;

/// <summary>Puts the officers in place of "they", where the sentence before has named them: "They shall be chosen annually."</summary>
/// <remarks>
/// That sentence often bears on no link, and so is not read. The pronoun would then point further back, to the last committee.
/// Nor can it point to two offices at once.
/// </remarks>
internal static class OfficersMeant
{
    private const string They = "They ";

    private static readonly TokenPattern OnTheirSeats = LinkLexicon.Pattern(
        "their seats",
        "^ they [shall|may] [each|all] ( be [each|all] Choose-ed | serve|hold )"
    );

    /// <summary>A sentence with those words in place of its first one; mostly the sentence as it is.</summary>
    public static string In(string text, string before) =>
        text.StartsWith(They, StringComparison.Ordinal)
        && OnTheirSeats.IsIn(new LinkSentence(0, text).Words)
        && NamedIn(before) is { } officers
            ? $"{Writing.Capital(officers)} {text[They.Length..]}"
            : text;

    private static string? NamedIn(string sentence) =>
        new LinkSentence(0, sentence).Statements is [var main, ..]
            ? Named(main.Act == VerbMeaning.Choose ? main.Patients : main.Subjects) ?? Named(HadBy(main))
            : null;

    // "The club has a Secretary and a Treasurer."
    private static List<Mention> HadBy(VerbClause statement) => statement.Act is VerbMeaning.Has or VerbMeaning.Is ? statement.Objects : [];

    private static string? Named(List<Mention> people) =>
        people switch
        {
            [{ Name: { Head: "officer", IsPlural: true } officers }] => $"the {officers.Shown(true)}",
            [_, _, ..] when people.TrueForAll(IsOneOffice) => Writing.List([.. people.Select(one => $"the {one.Name!.Shown(false)}")]),
            _ => null,
        };

    private static bool IsOneOffice(Mention one) => one.Name is { IsPlural: false } name && name.Head.Is(WordClass.Office);
}
