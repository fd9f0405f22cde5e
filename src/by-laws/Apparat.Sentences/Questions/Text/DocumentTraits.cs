namespace Apparat.Sentences;

/// <summary>What holds for a document as a whole.</summary>
internal sealed class DocumentTraits
{
    private readonly Dictionary<string, int> _sentencesWith;
    private readonly SentenceTerms[] _generalVotes;

    public DocumentTraits(DocumentTerms document)
    {
        var passages = document.Passages;
        _sentencesWith = passages.SelectMany(p => p.Own.Select(t => t.Class).OfType<string>().Distinct()).CountBy(c => c).ToDictionary();
        _generalVotes = Array.FindAll(passages, IsGeneralVote);
        SpecialVote = passages
            .Where(p => p.Whole.Has(ReaderTerm.Special) || p.LastHeading.Has(ReaderTerm.Special))
            .SelectMany(p => p.Own.Where(t => t.Word == ReaderTerm.Share && t.Value * 2 > t.Unit))
            .Select(t => (CanonicalAnswer?)t.Amount)
            .FirstOrDefault();
        Acts = [.. passages.SelectMany(p => SentenceFeatures.Acts(p).Concat(SentenceFeatures.Readings(p))).Distinct()];
        Measures =
        [
            ("meetings", Log(ReaderTerm.GeneralMeeting) - 1),
            ("members", 4.0 * SentencesWith(ReaderTerm.Members) / (passages.Length + 10) - 0.5),
            ("directors", 4.0 * (SentencesWith(ReaderTerm.Directors) + SentencesWith(ReaderTerm.Director)) / (passages.Length + 10) - 0.5),
            ("length", StableMath.Log(1 + passages.Length) - 5),
            ("officers govern", document.OnlyOfficersGovern ? 1 : 0),
            ("no members", passages.Any(DeniesMembers) ? 1 : 0),
        ];

        double Log(string word) => StableMath.Log(1 + SentencesWith(word)) / 2;
    }

    /// <summary>Numbers around zero that describe the kind of document.</summary>
    public (string Name, double Value)[] Measures { get; }

    /// <summary>Who does what to whom anywhere in it.</summary>
    public string[] Acts { get; }

    /// <summary>The share that it gives for a special resolution or a supermajority.</summary>
    public CanonicalAnswer? SpecialVote { get; }

    /// <summary>The votes that decide in the body with a role unless something else is stated, and whether that body is named there.</summary>
    public IEnumerable<(CanonicalAnswer Vote, bool IsNamed)> GeneralVotes(string role) =>
        _generalVotes
            .Select(p => (Vote: p.Own.Last(t => t.IsVote).Amount, Roles: p.Whole.Concat(p.LastHeading).Select(t => t.Role).ToList()))
            .Where(rule => rule.Roles.Contains(role) || !rule.Roles.Exists(r => r is "board" or "members" or "committee"))
            .Select(rule => (rule.Vote, rule.Roles.Contains(role)))
            .Distinct()
            .Take(3);

    /// <summary>The terms for a role that it uses.</summary>
    public IEnumerable<string> WordsFor(string role) => _sentencesWith.Keys.Where(word => new ReaderTerm(word).Role == role);

    public int SentencesWith(string termClass) => _sentencesWith.GetValueOrDefault(termClass);

    private static bool IsGeneralVote(SentenceTerms passage) =>
        passage.Own.Any(t => t.IsVote)
        && passage.Own.Has("act", "action", "decision", "question", "matter", "decid", "motion", "otherwis", "resolution", "govern")
        && !passage.Classes.Concat(passage.HeadingClasses).Any(c => c is "amend" or "remove" or "expel" or "request");

    private static bool DeniesMembers(SentenceTerms passage) =>
        passage
            .Own.PlacesOf(t => t.Word is ReaderTerm.Members or "membership")
            .Any(at =>
                passage.Own.Within(at - 3, at) is var before
                && before.Has("no", "not")
                && before.Has("hav", "have", "be")
                && passage.Own.At(at + 1) is not ("of" or "shall" or "may")
            );
}
