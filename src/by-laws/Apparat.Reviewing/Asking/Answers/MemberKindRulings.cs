namespace Apparat.Reviewing.Asking;

/// <summary>Reads the closest sentences for the kinds of people that they shut out or let in, however the sentence is built.</summary>
internal sealed class MemberKindRulings(Inquiry inquiry, RuleIndex rules)
{
    private const int MostMentions = 8;

    private IEnumerable<RuleSentence> Closest => rules.Closest(inquiry, SentenceRelevance.Close).Take(2);

    /// <summary>Whether words deny a right altogether, and not only below an age, by proxy or on one matter.</summary>
    public static bool IsWhole(string[] stems) =>
        !stems.Any(stem => StemTokenizer.Number(stem) > 1) && PhraseList.Permissions.StartOf(PermissionPhrase.InPart, stems) is null;

    /// <summary>"Affiliates pay less, but have no vote", "all except affiliate members may vote".</summary>
    /// <param name="right">What is asked for.</param>
    /// <param name="traits">What the question says that somebody is.</param>
    public IEnumerable<SentenceRuling> Denials(MemberRight right, HashSet<string> traits)
    {
        var kinds = traits.Where(TellsApart).ToList();
        return from sentence in Closest
            where Denied(right, sentence.Stems).Any(words => kinds.Intersect(words).Any() && !words.Any(stem => stem is "non" or "if"))
            select new SentenceRuling(sentence, IsWhole(sentence.Stems) ? false : null, "denies it to such a person");
    }

    /// <summary>"Membership is open to staff and alumni". A sentence nearby that shuts somebody out leaves the question open.</summary>
    public IEnumerable<SentenceRuling> Admissions(HashSet<string> traits) =>
        from sentence in Closest
        let said = PhraseList.Permissions.NamesIn(sentence.Stems)
        // A student may be one of another school.
        let named = EligibilityAnswers
            .Traits(sentence.Stems)
            .Except([PermissionPhrase.IsMember.Name, PermissionPhrase.IsStudent.Name, "student"])
            .Where(trait => !IsProcedural(trait))
        where
            sentence.Measures is []
            && (said.Contains(PermissionPhrase.AdmitsAll) || (said.Contains(PermissionPhrase.Admits) && traits.Overlaps(named)))
        let isOpen = sentence.Stems.Any(stem => stem is "not" or "must" or "only") || rules.Around(sentence, 2).Any(ShutsOut)
        select new SentenceRuling(sentence, isOpen ? null : true, "admits such a person, on the conditions that it names");

    private static bool ShutsOut(RuleSentence sentence) =>
        PhraseList.Permissions.StartOf(PermissionPhrase.ShutsOut, sentence.Stems) is not null;

    private static bool IsProcedural(string stem) => PhraseList.Cues.Lists(Cue.Procedural, stem);

    // A word of the asking sentence mostly names the occasion, and one that the document is full of fits everybody.
    private bool TellsApart(string trait) =>
        PhraseList.Cues.Lists(Cue.Kind, trait)
        || !(IsProcedural(trait) || inquiry.Asking.Contains(trait) || rules.All.Count(p => p.Stems.Contains(trait)) > MostMentions);

    // For each denial, the words that say whom it is for.
    private static IEnumerable<string[]> Denied(MemberRight right, string[] stems)
    {
        var found = PhraseList.Permissions.In(stems).ToList();
        return found.FindAll(phrase => phrase.Entry == right.Denies) is [_, ..] denials ? denials.Select(denial => Concerned(denial, stems))
            : found.Exists(phrase => phrase.Entry == right.Governs) ? PhraseList.Permissions.Words(PermissionPhrase.AllBut, stems)
            : [];
    }

    // After "non-voting" the words that follow. Otherwise those since the sentence last spoke of a right, or turned to somebody else.
    private static string[] Concerned(FoundPhrase<PermissionPhrase> denial, string[] stems)
    {
        var before = stems[..denial.Start];
        if (stems[denial.Start] is "non" or "nonvot" && !before.Any(stem => stem is "are" or "is" or "be"))
            return [.. stems[denial.End..].TakeWhile(stem => stem != "vot")];
        var turns = before.Index().Where(w => w.Item is "vot" or "offic" || (w.Item == ";" && stems[w.Index + 1] is not ("they" or "but")));
        return before[turns.Select(word => word.Index + 1).LastOrDefault()..];
    }
}
