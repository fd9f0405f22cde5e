using static Apparat.Sentences.QualifierWordings;

namespace Apparat.Sentences;

/// <summary>
/// The phrases that say how, when and where something is done. They can stand almost anywhere in a sentence, so they are taken out first, and
/// the frames see only who does what to whom.
/// </summary>
internal sealed class StatementQualifiers
{
    // "Provided that two thirds agree" says no more than its majority.
    private const int FewOtherWords = 5;
    private static readonly HashSet<string> Telling = WordScanner.Set(
        "notice notify notified convene convened convening convocation called call invite invited invitation sent "
            + "mailed given submitted circulated distributed published announced posted summoned informed presented provided"
    );
    private readonly List<(DraftCondition Tail, Token[] Words)> _tails = [];

    public StatementQualifiers(Token[] main, IReadOnlyList<Token[]> conditions, ReadingContext context)
    {
        Rest = main;
        Needless = [.. conditions.Where(c => IdleCondition.At(c, 0) is not null).SelectMany(c => c)];
        while (Take(Idle) is { } idle)
            Needless = [.. Needless, .. idle.Words];
        Add(ConditionKinds.Secret, Take(Secret), _ => "in secret");
        Add(ConditionKinds.Cause, Take(Cause), _ => "for cause");
        Add(ConditionKinds.Consent, Take(Consent, NamesBody), m => $"with the consent of {m.Body("who")!.Name}");
        if (main.Has("appointed", "selected", "chosen"))
            Add(ConditionKinds.Consent, Take(Approved, NamesBody), m => $"with the consent of {m.Body("who")!.Name}");
        Add(ConditionKinds.Petition, Take(Petition, NamesBody), m => $"on petition of {DraftRule.Portion(m["who"], m.Body("who")!)}");
        Add(ConditionKinds.Slate, Take(Slate, NamesBody), m => $"from the slate of {m.Body("who")!.Name}");
        Add(ConditionKinds.Method, Take(Method), MethodOf);
        Add(ConditionKinds.RestOfTerm, Take(RestOfTerm), _ => "for the rest of the term");
        Add(ConditionKinds.Lasting, Take(Lasting), m => $"for at most {ScenarioPhraseWriter.Length(m["length"][0])}");
        Add(ConditionKinds.Shortage, conditions.Select(c => Shortage.Find(c)).FirstOrDefault(), m =>
            $"while it has fewer than {ScenarioPhraseWriter.Whole(m.Number("fewer") ?? m.Number("most")!.Value + 1)} members"
        );
        if (Take(Until) is { } until && (until.Body("who") ?? context.Who.GeneralMeeting ?? context.Who.Governing) is { } next)
            _tails.Add((DraftCondition.UntilNext(next), until.Words));
        if (Take(Pool) is { } pool && (pool.Has("who") ? pool.Body("who") : main.Bodies().FirstOrDefault(b => !b.IsOffice)) is { } from)
            _tails.Add((DraftCondition.From(from), pool.Words));
        var notice = main.Has(Telling) ? Take(Notice) : null;
        Add(ConditionKinds.Notice, notice, NoticeOf);
        foreach (var condition in conditions.Where(c => c.Has(Telling) && !Has(ConditionKinds.Notice)))
        {
            var saysNoMore = condition[0].Symbol == "provided" && !condition.Has("and", "not");
            if (Notice.Find(condition) is { } required)
                _tails.Add((new(ConditionKinds.Notice, NoticeOf(required)), saysNoMore ? condition : required.Words));
        }
        var successive = Take(Successive);
        Add(ConditionKinds.Successive, successive, m => $"at {ScenarioPhraseWriter.Amount(m["count"])} successive meetings");
        Rhythm = Take(Regularly, m => Rest.At(m.End) != "term")?.Words ?? [];
        Term = Take(TermOfOffice)?.Words ?? [];
        Venue = (Take(Place) ?? successive)?.Words ?? [];
        while (Take(Place, m => m["who"][0].IsVague) is { } again)
            Needless = [.. Needless, .. again.Words];
        TakeVotes(conditions, context);
    }

    /// <summary>The statement without these phrases.</summary>
    public Token[] Rest { get; private set; }

    /// <summary>Phrases that say what holds anyway.</summary>
    public Token[] Needless { get; private set; }

    public Token[] Term { get; }
    public Token[] Rhythm { get; }

    /// <summary>The phrase that says at which meeting.</summary>
    public Token[] Venue { get; }

    /// <summary>Whose vote it takes.</summary>
    public Token? Voters { get; private set; }

    /// <summary>Whether it takes a vote "of" people who are no known body.</summary>
    public bool IsVoteOfStrangers { get; private set; }

    public bool SaysVote { get; private set; }

    /// <summary>Whether it names more than one majority, so that it is unclear which belongs to what.</summary>
    public bool HasRivalMajorities => Of(ConditionKinds.Majority).DistinctBy(t => t.Tail).Count() > 1;

    public IEnumerable<(DraftCondition Tail, Token[] Words)> Of(ConditionKinds kinds) => _tails.Where(t => kinds.HasFlag(t.Tail.Kind));

    public bool Has(ConditionKinds kinds) => Of(kinds).Any();

    public DraftCondition? this[ConditionKinds kind] => Of(kind).FirstOrDefault().Tail;

    private void TakeVotes(IReadOnlyList<Token[]> conditions, ReadingContext context)
    {
        while (Take(MajorityReader.Phrase, m => MajorityReader.IsVote(m, Rest)) is { } vote)
        {
            AddVote(vote, context, vote.Words);
            IsVoteOfStrangers |= !vote.Has("who") && Rest.At(vote.Start) == "of";
            // In "A majority of the Board may ..." the Board is the subject.
            if (
                vote.Start == 0
                && !WordLists.Prepositions.Contains(vote.Words[0].Symbol)
                && !Rest.Has("required", "necessary", "needed", "sufficient")
            )
                Rest = [.. vote["who"], .. Rest];
        }
        foreach (
            var condition in conditions.Where(c =>
                c.Has("agree", "vote", "approved", "approve", "passed", "ratified", "adopted", "favour", "favor")
                && !c.Has("except", "not", "quorum")
            )
        )
        {
            if (MajorityReader.Phrase.Find(condition) is not { } vote || !MajorityReader.IsVote(vote, condition))
                continue;
            // A stated share says what "special resolution" means here.
            if (vote["size"].Has(Token.Share) && condition[0].Symbol == "provided")
                _tails.RemoveAll(t => t.Tail == DraftCondition.SpecialResolution);
            if (!Has(ConditionKinds.Majority))
                AddVote(vote, context, condition.Length - vote.Words.Length <= FewOtherWords ? condition : vote.Words);
        }
    }

    private void AddVote(PatternMatch vote, ReadingContext context, Token[] words)
    {
        SaysVote = true;
        Voters ??= vote["who"].FirstOrDefault();
        if (MajorityReader.Of(vote, context) is { } text)
            _tails.Add((new(ConditionKinds.Majority, text), words));
        else if (!vote.Has("size"))
            Needless = [.. Needless, .. words];
    }

    private PatternMatch? Take(TokenPattern pattern, Func<PatternMatch, bool>? fits = null)
    {
        var match = fits is null ? pattern.Find(Rest) : pattern.All(Rest).FirstOrDefault(fits);
        if (match is null)
            return null;
        var commas = Rest.At(match.Start - 1) == "," && Rest.At(match.End) == "," ? 1 : 0;
        Rest = [.. Rest[..(match.Start - commas)], .. Rest[(match.End + commas)..]];
        return match;
    }

    private void Add(ConditionKinds kind, PatternMatch? match, Func<PatternMatch, string> text)
    {
        if (match is not null)
            _tails.Add((new(kind, text(match), match.Body("who")), match.Words));
    }

    private static bool NamesBody(PatternMatch match) => match.Body("who") is not null;

    private static string NoticeOf(PatternMatch match)
    {
        var days = match["days"][0];
        return $"with {ScenarioPhraseWriter.Whole(days.Value * (days.Symbol == Token.Length ? days : match["most"][0]).Unit)} days notice";
    }

    private static string MethodOf(PatternMatch match) =>
        match.Has("stv") ? "by single transferable vote"
        : match.Has("condorcet") ? "by Condorcet"
        : match.Has("runoff") ? "by instant run-off"
        : "by approval";
}
