namespace Apparat.Sentences;

/// <summary>Puts back the verb that a list says only once: "three are named by the City, two by the County", "the staff one".</summary>
internal static class OmittedVerbs
{
    public static List<SentencePart> Restore(List<SentencePart> phrases)
    {
        var (whole, verb) = (new List<SentencePart>(), (SentencePart?)null);
        for (var at = 0; at < phrases.Count; at++)
        {
            whole.Add(phrases[at]);
            if (phrases[at].Kind is SentencePartKind.Verb or SentencePartKind.Participle)
                verb = LinkLexicon.VerbOf(phrases[at].Symbol)?.Act == VerbMeaning.Choose ? phrases[at] : null;
            else if (phrases[at].Kind == SentencePartKind.Noun && (At(at - 1).IsJoint || At(at - 1).Kind == SentencePartKind.Break))
                whole.AddRange(After(at));
        }

        return whole;

        SentencePart At(int at) => at >= 0 && at < phrases.Count ? phrases[at] : SentencePart.Edge;

        SentencePart[] After(int at)
        {
            var place = phrases[at].Words[^1];
            if (At(at + 1).Symbol == "by" && (verb?.Kind == SentencePartKind.Participle || phrases[at].Mention.IsCount))
                return [Word(SentencePartKind.Be, "be"), Word(SentencePartKind.Participle, verb?.Symbol ?? "chosen")];
            return verb?.Kind == SentencePartKind.Verb && At(at + 1).Kind == SentencePartKind.Noun && !At(at + 2).IsFinite
                ? [Word(SentencePartKind.Verb, verb.Symbol)]
                : [];

            SentencePart Word(SentencePartKind kind, string word) => new(kind, [LinkTokenizer.Inserted(word, place)]);
        }
    }
}
