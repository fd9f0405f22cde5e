namespace Apparat.Reviewing.Asking;

/// <summary>Reads who is to act, and what the story before a question says about them. A comma ends each run of words.</summary>
internal static class ActorAndTraitReader
{
    private const int LongestTrait = 6;

    /// <summary>"Board" in "can the board do it?"; nothing for "can I?".</summary>
    public static string[] Actor(string[] asking)
    {
        var after = asking.SkipWhile(stem => !PhraseList.Cues.Lists(Cue.Opener, stem)).Skip(1);
        return
        [
            .. after
                .SkipWhile(stem => PhraseList.Cues.Lists(Cue.Determiner, stem))
                .TakeWhile(stem => NamedPartyReader.IsOne(stem) || IsKind(stem)),
        ];
    }

    /// <summary>"A learner" in "I am a learner", and each kind of member that is named.</summary>
    public static string[] Has(string[] story, string[] asking)
    {
        var lacks = Lacks(story);
        return [.. After(Cue.IsSaid, story).Concat(story.Concat(asking).Where(IsKind)).Where(stem => stem == "," || !lacks.Contains(stem))];
    }

    /// <summary>"A licence" in "I do not have a licence".</summary>
    public static string[] Lacks(string[] story) => [.. After(Cue.IsDenied, story)];

    private static bool IsKind(string stem) => PhraseList.Cues.Lists(Cue.Kind, stem);

    private static IEnumerable<string> After(Cue cue, string[] story) =>
        from found in PhraseList.Cues.In(story)
        where found.Entry == cue
        let words = story[found.End..]
            .TakeWhile(stem => !StemTokenizer.EndsPhrase(stem) && stem is not ("not" or "no" or "who" or "to" or "for"))
        from stem in words.Take(LongestTrait).Append(",")
        select stem;
}
