namespace Apparat.ByLaws.Links;

/// <summary>Puts back the verb that a list says only once: "three are named by the City, two by the County", "the staff one".</summary>
internal static class OmittedVerbs
{
    public static List<Phrase> Restore(List<Phrase> phrases)
    {
        var (whole, verb) = (new List<Phrase>(), (Phrase?)null);
        for (var at = 0; at < phrases.Count; at++)
        {
            whole.Add(phrases[at]);
            if (phrases[at].Kind is PhraseKind.Verb or PhraseKind.Participle)
                verb = LinkLexicon.VerbOf(phrases[at].Symbol)?.Act == Act.Choose ? phrases[at] : null;
            else if (phrases[at].Kind == PhraseKind.Noun && (At(at - 1).IsJoint || At(at - 1).Kind == PhraseKind.Break))
                whole.AddRange(After(at));
        }

        return whole;

        Phrase At(int at) => at >= 0 && at < phrases.Count ? phrases[at] : Phrase.Edge;

        Phrase[] After(int at)
        {
            var place = phrases[at].Words[^1];
            if (At(at + 1).Symbol == "by" && (verb?.Kind == PhraseKind.Participle || phrases[at].Mention.IsCount))
                return [Word(PhraseKind.Be, "be"), Word(PhraseKind.Participle, verb?.Symbol ?? "chosen")];
            return verb?.Kind == PhraseKind.Verb && At(at + 1).Kind == PhraseKind.Noun && !At(at + 2).IsFinite
                ? [Word(PhraseKind.Verb, verb.Symbol)]
                : [];

            Phrase Word(PhraseKind kind, string word) => new(kind, [LinkTokenizer.Inserted(word, place)]);
        }
    }
}
