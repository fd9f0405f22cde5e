namespace Apparat.Reviewing.Asking;

/// <summary>The people whom a few words name, as far as the words alone tell.</summary>
internal static class NamedPartyReader
{
    public const string Members = Page.AnswerRoles.Members;
    public const string Board = Page.AnswerRoles.Board;

    public static bool IsOne(string stem) =>
        PhraseList.Cues.Lists(Cue.Seated, stem) || PhraseList.Cues.Lists(Cue.Office, stem) || PhraseList.Cues.Lists(Cue.Ordinary, stem);

    /// <summary>The members, the board or an office. "Board members" and "members of the board" are the board.</summary>
    public static HashSet<string> In(string[] stems)
    {
        var parties = new HashSet<string>();
        foreach (var (at, stem) in stems.Index())
        {
            if (PhraseList.Cues.Lists(Cue.Office, stem) && stems.ElementAtOrDefault(at - 1) != "vic")
                parties.Add(stem is "president" or "chairman" or "chairperson" ? Page.AnswerRoles.Chair : stem);
            else if (IsSeated(at))
                parties.Add(Board);
            else if (
                PhraseList.Cues.Lists(Cue.Ordinary, stem)
                && !IsSeated(at - 1)
                && !(stems.ElementAtOrDefault(at + 1) == "of" && IsSeated(at + 3))
            )
                parties.Add(Members);
        }
        return parties;

        bool IsSeated(int at) => PhraseList.Cues.Lists(Cue.Seated, stems.ElementAtOrDefault(at) ?? "");
    }

    public static HashSet<string> Offices(string[] stems) => [.. In(stems).Except([Board, Members])];

    /// <summary>The offices, the board and the adviser, as far as they are named.</summary>
    public static HashSet<string> Officials(string[] stems) =>
        [.. In(stems).Except([Members]), .. stems.Where(stem => stem is "advisor" or "adviser").Select(_ => "adviser")];
}
