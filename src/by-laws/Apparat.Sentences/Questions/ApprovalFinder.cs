namespace Apparat.Sentences;

/// <summary>Finds those whose approval a sentence asks for. They need not be a body that the document sets up.</summary>
internal static class ApprovalFinder
{
    private const int LongestName = 6;

    // The words for a vote stand between an approval and those who give it: "approved by a two-thirds vote of the Senate".
    private const string Vote =
        "{atleast|simple|special|ordinary|affirmative|unanimous|majority|vote|resolution|all|<share>|<number> [of]}";

    private static readonly TokenPattern BeforeApprover = new([
        new(
            "approval/consent-of",
            "It needs the consent of the Mayor.",
            $"approval|consent|agreement|confirmation|ratification|permission [in writing] of|by|from {Vote}"
        ),
        new("approval/approved-by", "It must be approved by the Mayor.", $"approved|ratified|confirmed|endorsed [in writing] by {Vote}"),
    ]);

    private static readonly TokenPattern WithApprover = new([
        new(
            "approval/if-they-agree",
            "It holds only if the Mayor agrees.",
            $"if|unless|until|provided [that] {Vote} who=.. [have] agree|agreed|approve|approved|consent|consented !by|of"
        ),
        new(
            "approval/whose-consent",
            "It needs the Mayor's consent.",
            "with|without|to|require|need who=.. 's {prior|written} approval|consent"
        ),
        new("approval/veto", "The Mayor may veto it.", "( ^ | ,|but ) who=.. shall veto"),
    ]);

    /// <summary>The words that name each of them.</summary>
    public static IEnumerable<Token[]> ApproversIn(Token[] words)
    {
        var named = BeforeApprover.All(words).Select(found => (found.Start, Name: NameAt(words[found.End..])));
        var acting = WithApprover.All(words).Select(found => (Start: found.Start + 1, Name: WholeName(found["who"])));
        return named.Concat(acting).Where(one => one.Name is not [] && !IsWaived(words[..one.Start])).Select(one => one.Name);
    }

    /// <summary>A name as its sentence has it, fit for the middle of another: "the Mayor".</summary>
    public static string NameIn(Token[] name)
    {
        var words = name[0].Source[name[0].Start..name[^1].End];
        return name[0].Article is null ? words : $"the {words}";
    }

    // A name has "the" or a capital. It ends at the next small word, except at the "of" in "the Bishop of Ely".
    private static Token[] NameAt(Token[] words)
    {
        if (words is not [{ IsCapital: true } or { Article.Symbol: "the" }, ..])
            return [];
        return [.. words.Take(LongestName).TakeWhile((word, at) => word.IsBeside(words[0]) && (IsOfName(word) || JoinsNames(at)))];

        bool IsOfName(Token word) =>
            char.IsLetter(word.Symbol[0])
            && !WordLists.SmallWords.Contains(word.Symbol)
            && (word.IsCapital || (!words[0].IsCapital && (word == words[0] || !word.StartsPhrase)));

        bool JoinsNames(int at) => words[at].Symbol == "of" && at + 1 < Math.Min(words.Length, LongestName) && words[at + 1].IsCapital;
    }

    // In "if the motion is approved", the words before the verb are more than a name, and the motion approves nothing.
    private static Token[] WholeName(Token[] words) => NameAt(words) is var name && name.Length == words.Length ? name : [];

    // "May amend without the consent of" waives a consent, and "may not amend without" asks for it.
    private static bool IsWaived(Token[] before) => before.TakeLast(4).ToArray().Has("without") && !before.Has("no", "not");
}
