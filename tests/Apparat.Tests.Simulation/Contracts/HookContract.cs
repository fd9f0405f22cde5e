using System.Collections.Immutable;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Built-in words list effects. A word that says the same through the hooks of version 0.1 is simulated alike.</summary>
public sealed class HookContract
{
    [Fact]
    [Trait("Speed", "Slow")]
    public void A_rule_written_with_hooks_gives_the_same_histories()
    {
        var compared = 0;
        foreach (
            var scenario in ManyWords
                .Worlds.Select(w => w.World)
                .Concat(MechanismContract.Names.Select(n => MechanismContract.Named(n).Played))
        )
        {
            var clauses = scenario.Charter.Clauses.Select(c => c with { Rules = [.. c.Rules.Select(WithHooks)] });
            var hooked = scenario with { Charter = scenario.Charter with { Clauses = [.. clauses] } };
            Assert.Equal(Histories.Tell(scenario, 3, 0).Fingerprint, Histories.Tell(hooked, 3, 0).Fingerprint);
            compared++;
        }

        Assert.True(compared > 10);
    }

    [Fact]
    public void A_qualifier_written_with_hooks_has_the_same_effects()
    {
        var head = (Rule)AnyWord.Make(nameof(Elects));
        Assert.All(BuiltIn.OfType<Tail>(), tail =>
        {
            var adapted = (head with { Tails = [new HookedTail(tail)] }).AllEffects([]).Select(s => s.Effect).ToList();
            foreach (var effect in tail.EffectsOn(head))
                Assert.Contains(adapted, a =>
                    (effect, a) is (SeatChoice, CustomChoice) or (SeatCheck, CustomCheck) or (VoteShape, VoteShape) || a.Equals(effect)
                );
        });
    }

    [Fact]
    public void No_built_in_word_needs_the_adapter()
    {
        var organs = AnyWord.Charter().Charter.Organs;
        var head = (Rule)AnyWord.Make(nameof(Elects));
        var rules = BuiltIn.OfType<Rule>().Concat(BuiltIn.OfType<Tail>().Select(t => head with { Tails = [t] }));
        Assert.Empty(
            rules
                .Where(r => r.AllEffects(organs).Count() != r.Effects().Count() + r.Tails.Sum(t => t.EffectsOn(r).Count()))
                .Select(r => (r.Tails.FirstOrDefault<Provision>() ?? r).GetType().Name)
        );
    }

    private static IEnumerable<Word> BuiltIn => StandardLexicon.Instance.Entries.Select(e => e.Name).Distinct().Select(AnyWord.Make);

    private static Rule WithHooks(Rule rule)
    {
        Rule? hooked = rule switch
        {
            // It hands itself to the engine, which would not find it in the charter.
            Delegates => null,
            // No hook says what these do.
            Censures or Condemns or ForbidsFactions => null,
            SelectionRule selection => new HookedSelectionRule(selection),
            Limit limit => new HookedLimit(limit),
            Power { OffersMotions: true } power => new HookedMotion(power),
            Power power => new HookedPower(power),
            _ => null,
        };
        return hooked is null ? rule : hooked with { Tails = rule.Tails, Share = rule.Share, Otherwise = rule.Otherwise };
    }

    private record HookedPower(Power Word) : Power
    {
        public override OrganId Holder => Word.Holder;

        public override void Do(in Move move, WorldEdit edit) => Word.Do(move, edit);

        public override bool IsDue(Situation now) => Word.IsDue(now);

        public override void Default(Situation now, WorldEdit edit) => Word.Default(now, edit);

        public override bool IsRegular => Word.IsRegular;

        public override bool IsIdle(Situation now) => Word.IsIdle(now);

        public override bool WeighsOnVotes => Word.WeighsOnVotes;

        public override double Leans(Situation now, in Move move) => Word.Leans(now, move);

        public override Decision? Confirming(OrganId organ) => Word.Confirming(organ);

        public override bool PutsMotions => Word.PutsMotions;

        public override Period? VoteWithin => Word.VoteWithin;

        public override OrganId? StandsInFor => Word.StandsInFor;

        public override bool CallsMeetings => Word.CallsMeetings;

        public override double PutsOff(Situation now, OrganId meeting, double waited) => Word.PutsOff(now, meeting, waited);

        public override bool IsSlow => Word.IsSlow;

        public override void Routine(Routine routine) => Word.Routine(routine);

        public override Phrase Asks(Situation now, in Move move) => Word.Asks(now, move);

        public override IEnumerable<Influence> Influences => Word.Influences;

        public override IEnumerable<Norm> Norms => Word.Norms;

        public override ImmutableArray<Reference> References => Word.References;

        public override IEnumerable<Parameter> Parameters => Word.Parameters;
    }

    private sealed record HookedMotion(Power Word) : HookedPower(Word)
    {
        public override void Offer(Situation now, MoveList moves) => Word.Offer(now, moves);
    }

    private sealed record HookedLimit(Limit Word) : Limit
    {
        public override bool Concerns(OrganId organ) => Word.Concerns(organ);

        public override bool BindsTheUnseated => Word.BindsTheUnseated;

        public override bool BindsTheUnnamed => Word.BindsTheUnnamed;

        public override bool Allows(WorldView now, PersonId person, OrganId organ) => Word.Allows(now, person, organ);

        public override bool Stays(WorldView now, PersonId person, OrganId organ) => Word.Stays(now, person, organ);

        public override OrganId? GivesUp(WorldView now, PersonId person, OrganId taking) => Word.GivesUp(now, person, taking);

        public override IEnumerable<OrganId> LooksBackAt => Word.LooksBackAt;

        public override Period? WaitIn(OrganId members) => Word.WaitIn(members);

        public override ProxyTerms? Proxies(WorldView now, OrganId members) => Word.Proxies(now, members);

        public override Period? ShortestTerm(WorldView now, OrganId organ) => Word.ShortestTerm(now, organ);

        public override bool Votes(OrganId organ) => Word.Votes(organ);

        public override IEnumerable<Influence> Influences => Word.Influences;

        public override IEnumerable<Norm> Norms => Word.Norms;

        public override ImmutableArray<Reference> References => Word.References;

        public override IEnumerable<Parameter> Parameters => Word.Parameters;
    }

    private sealed record HookedSelectionRule(SelectionRule Word) : SelectionRule
    {
        public override ImmutableArray<OrganId> Fills => Word.Fills;

        public override OrganId? Electors => Word.Electors;

        public override bool ConfirmsSitting => Word.ConfirmsSitting;

        public override bool OnlyVacancies => Word.OnlyVacancies;

        public override bool EachFillsAPart => Word.EachFillsAPart;

        public override OrganId? ByVirtueOf => Word.ByVirtueOf;

        public override OrganId? InLineFrom => Word.InLineFrom;

        public override void Fill(Ballot ballot) => Word.Fill(ballot);

        public override IEnumerable<Influence> Influences => Word.Influences;

        public override IEnumerable<Norm> Norms => Word.Norms;

        public override ImmutableArray<Reference> References => Word.References;

        public override IEnumerable<Parameter> Parameters => Word.Parameters;
    }

    private sealed record HookedTail(Tail Word) : Tail
    {
        public override Decision Shape(Decision decision) => Word.Shape(decision);

        public override IEnumerable<Influence> InfluencesOn(Rule head) => Word.InfluencesOn(head);

        public override IEnumerable<Norm> NormsOn(Rule head) => Word.NormsOn(head);

        public override OrganId? OnlyFrom => Word.OnlyFrom;

        public override OrganId? Ends => Word.Ends;

        public override Decision? Keeping => Word.Keeping;

        public override int? Cap => Word.Cap;

        public override int? NoticeDays => Word.NoticeDays;

        public override bool DrawsLots => Word.DrawsLots;

        public override ElectionCount? CountsBy => Word.CountsBy;

        public override (bool Granted, int Days)? OnSilence => Word.OnSilence;

        public override (Decision By, int? Days)? Assent => Word.Assent;

        public override PersonId Names(Ballot ballot, Seat seat) => Word.Names(ballot, seat);

        public override bool Lets(Ballot ballot, Seat seat, PersonId chosen) => Word.Lets(ballot, seat, chosen);

        public override ImmutableArray<Reference> References => Word.References;

        public override IEnumerable<Parameter> Parameters => Word.Parameters;
    }
}
