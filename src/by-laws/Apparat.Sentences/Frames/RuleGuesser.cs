using static Apparat.Sentences.RuleGuessWordings;

namespace Apparat.Sentences;

/// <summary>What to offer for a sentence that no frame could read: the rules that its key words suggest, among the bodies that it names.</summary>
internal static class RuleGuesser
{
    private const int MostActors = 3;
    private const int LongestMatter = 12;

    public static bool MayBeAboutPower(ParsedStatement s) =>
        !s.Main.Has("mean")
        && OfPower
            .All(s.Words)
            .Select(m => m.Words)
            .Concat(s.How.Of(ConditionKinds.Majority | ConditionKinds.Secret).Select(t => t.Words))
            .Any(s.Notes.HasOwn)
        && (
            s.Context.Topic.Length > 0
            || s.Words.Has(Token.Body, Token.Meeting, "bylaw", "election", "office", "nobody", "vote", "quorum", "majority")
        );

    public static void Offer(ParsedStatement s)
    {
        if (
            s.Main.Has("mean", "proxy", "adjourn")
            || s.Predicate.At(0) is "record" or "report" or "recommend" or "inform" or "announce"
            || !s.Notes.HasOwn(s.Words)
        )
            return;
        foreach (var rule in OnPairs(s))
            s.Say(rule, s.Words, sure: false);
        if (s.IsNegative && !s.Words.Has("unless", "without"))
            return;
        var rules = OnSeats(s).Concat(OnMembers(s)).Concat(OnRules(s)).Concat(OnMeetings(s)).ToList();
        foreach (var rule in rules.Count > 0 ? rules : OnDecisions(s))
            s.Say(rule, s.Main, sure: false);
        // A qualifier may belong to something else in a sentence that was not understood.
        if (rules is [var only] && s.How.Has(only.Form.Takes & ~ConditionKinds.Majority))
            s.Notes.Offer(only);
    }

    private static bool Says(ParsedStatement s, TokenPattern cue, Token[] words) =>
        cue.Find(words) is { } match && s.Notes.HasOwn(match.Words);

    private static IEnumerable<DraftRule> OnPairs(ParsedStatement s)
    {
        var named = Known([.. s.Main.Concat(s.Words).Bodies()]);
        return from guess in named.Length < 2 ? [] : BetweenTwo
            where
                (!s.IsNegative || guess.Form == RuleTemplate.NotTogether || guess.Form == RuleTemplate.WithoutVote)
                && Says(s, guess.Cue, guess.Form == RuleTemplate.StandsIn && !s.Main.Has("appoint", "elect") ? s.Words : s.Main)
            from one in named
            from other in named
            where one != other && guess.Fits(one, other)
            select new DraftRule(guess.Form, one, other);
    }

    // Those whom the sentence names as acting; failing that, the members and the governing body.
    private static KnownBody[] Actors(ParsedStatement s) =>
        Known([s.Predicate.At(0) == "be" ? null : s.Actor, s.Decider, .. s.Main.Where((_, i) => s.Main.At(i - 1) == "by").Bodies()])
            is [_, ..] named
            ? named
            : Known([s.Who.GeneralMeeting, s.Who.Governing]);

    private static IEnumerable<DraftRule> OnSeats(ParsedStatement s)
    {
        if (Array.Find(OverSeats, g => Says(s, g.Cue, s.Main)).Form is not { } form)
            return [];
        var named = (
            s.Predicate.At(0) == "be" && s.Holders.Length > 0 ? s.Subject : s.Core.Except(s.Subject).TakeWhile(t => t.Symbol != "by")
        ).FirstOrDefault(t => t.Symbol == Token.Body && t.Bodies.Any(b => b.HasSeats));
        var targets = named?.Bodies ?? (s.Predicate.At(0) == "be" || !form.FillsSeats ? s.Context.Seats : []);
        if (named?.Has("interim") == true)
            form = RuleTemplate.FillsVacancies;
        return from actor in Actors(s)
            from target in targets
            where
                actor != target
                || (actor == s.Who.Governing && !(form.FillsSeats && s.Context.First(RuleTemplate.Elects, target) is not null))
            select new DraftRule(
                !form.FillsSeats ? form
                    : actor == target ? RuleTemplate.Coopts
                    : actor.IsOffice ? RuleTemplate.Appoints
                    : actor.HasSeats ? form
                    : RuleTemplate.Elects,
                actor,
                target
            );
    }

    private static IEnumerable<DraftRule> OnMembers(ParsedStatement s) =>
        from guess in OverMembers
        where s.Who.Membership is not null && Says(s, guess.Cue, s.Main)
        from actor in Actors(s).OrderBy(b => !b.HasSeats)
        select new DraftRule(guess.Form, actor, s.Who.Membership);

    private static IEnumerable<DraftRule> OnRules(ParsedStatement s) =>
        OfRules.IsIn(s.Main)
        && s.IsAbout("bylaw", "amendment")
        && (s.How.SaysVote || s.How.Has(ConditionKinds.Notice) || s.Front.At(0) == "bylaw")
            ? Actors(s).Where(b => !b.IsOffice).Select(by => new DraftRule(RuleTemplate.Amends, by))
            : [];

    private static IEnumerable<DraftRule> OnMeetings(ParsedStatement s)
    {
        if (s.Core.Has("quorum", "quorate"))
            return from body in Forums(s)
                from amount in s
                    .Words.Where(t =>
                        t.Symbol is Token.Number or Token.Share or "majority"
                        && s.Words.At(Array.IndexOf(s.Words, t) + 1) is not ("minute" or "hour")
                    )
                    .Take(MostActors)
                select new DraftRule(RuleTemplate.Quorum, body, null, DraftRule.Portion([amount], body));
        return
            s.How.Has(ConditionKinds.Notice)
            && (s.NamedForum ?? s.Main.Find(Token.Meeting)?.Named) is { } meeting
            && s.Main.Has("notice", "notified", "invitation", "convened", "called")
            ? Known([s.Actor, s.Who.Governing, s.Who.Find("secretary")])
                .Where(b => b.HasSeats && b != meeting)
                .Select(by => new DraftRule(RuleTemplate.Convenes, by, meeting))
            : [];
    }

    private static IEnumerable<DraftRule> OnDecisions(ParsedStatement s) =>
        !s.How.Has(ConditionKinds.Majority) ? []
        : Matter.At(s.Core, 0)?["what"] is { Length: > 1 and <= LongestMatter } what
            ? Forums(s).Select(body => new DraftRule(RuleTemplate.DecidesOn, body, null, ScenarioPhraseWriter.InQuotes(what)))
        : OfBusiness.IsIn(s.Core) ? Forums(s).Select(body => new DraftRule(RuleTemplate.Decides, body))
        : [];

    private static KnownBody[] Forums(ParsedStatement s) =>
        (s.Decider ?? s.NamedForum) is { } named ? [named] : Known([s.Forum, s.Who.GeneralMeeting, s.Who.Governing]);

    private static KnownBody[] Known(KnownBody?[] bodies) => [.. bodies.OfType<KnownBody>().Distinct().Take(MostActors)];
}
