using System.Collections.Immutable;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>What is told of a motion is what it does: the power that offers it says so in words of its own.</summary>
public sealed class MotionContract
{
    public static TheoryData<string> Powers => AnyWord.Of<Power>();

    [Fact]
    public void Every_power_that_is_put_to_the_vote_says_what_its_motions_ask()
    {
        var motions = StandardLexicon
            .Instance.Entries.Select(e => AnyWord.Make(e.Name))
            .OfType<Power>()
            .SelectMany(p => p.Effects())
            .OfType<MotionRight>()
            .ToList();

        Assert.True(motions.Count > 12);
        Assert.DoesNotContain(motions, m => m.Wording == MotionRight.ByClause);
    }

    [Theory]
    [MemberData(nameof(Powers))]
    [Trait("Speed", "Slow")]
    public void A_motion_is_told_to_remove_someone_exactly_if_he_leaves_when_it_is_carried(string name)
    {
        var scenario = AnyWord.With(AnyWord.Lively(), (Rule)AnyWord.Make(name), id: "10");
        var voted = 0;
        for (var run = 0; run < 6; run++)
            voted += Told(Histories.Tell(scenario, 5, run));
        Assert.True(voted > 0);
    }

    [Fact]
    public void In_the_party_with_every_mechanism_too()
    {
        var scenario = ScenarioFile.Load("scenarios/history/bolshevik-party/complete.yaml");
        foreach (var run in new[] { 3, 71 })
            Assert.True(Told(Histories.Tell(scenario, 1922, run)) > 0);
    }

    [Fact]
    public void A_power_that_does_not_say_is_told_by_its_clause_and_nothing_is_made_up()
    {
        var scenario = AnyWord.With(AnyWord.Charter(), new Silent(new OrganId(0)));
        var told = Enumerable
            .Range(0, 10)
            .SelectMany(run => Chronicle.Of(Histories.Tell(scenario, 5, run)).Entries)
            .Where(l => l is { Kind: "voted", Clause: "9" })
            .ToList();

        Assert.NotEmpty(told);
        Assert.All(told, l => Assert.Contains($" a motion by {l.By} to use clause 9 on {l.Person}: ", l.Text, StringComparison.Ordinal));
    }

    // How many motions were told.
    private static int Told(Trace trace)
    {
        var lines = Chronicle.Of(trace, everything: true).Entries;
        var voted = 0;
        for (var i = 0; i < lines.Length; i++)
        {
            if (lines[i].Act is not { Kind: TraceKind.Voted } vote)
                continue;
            voted++;
            Assert.DoesNotContain("clause", lines[i].Text, StringComparison.Ordinal);
            Assert.DoesNotMatch("  |[{}]", lines[i].Text);
            if (vote.Value <= 0 || (i + 1 < lines.Length && lines[i + 1].Act is { Kind: TraceKind.Vetoed }))
                continue;
            var leaves = lines
                .Skip(i + 1)
                .TakeWhile(l => l.Act is { } act && act.Clause == vote.Clause && act.Kind != TraceKind.Voted)
                .Any(l => l.Act is { Kind: TraceKind.Left } left && vote.Move.Struck.Contains(left.Person));
            Assert.True(leaves == SaysHeLeaves(lines[i].Text), $"{lines[i].Text} {(leaves ? "He leaves." : "He stays.")}");
        }
        return voted;
    }

    private static bool SaysHeLeaves(string text) =>
        new[] { " to remove ", " not to re-elect ", " to expel ", " to accept the resignation " }.Any(w =>
            text.Contains(w, StringComparison.Ordinal)
        );

    // A word that says nothing of its motions.
    private sealed record Silent(OrganId Body) : Power
    {
        public override OrganId Holder => Body;
        public override ImmutableArray<Reference> References => [new("nothing"), new("nothing else")];

        public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose, MotionRight.ByClause, Expel)];

        private void Propose(Situation now, MoveList moves)
        {
            foreach (var person in now.Contenders)
            {
                if (person != moves.Setter && now.IsActive(person))
                    moves.Add(moves.By(By(Body), person, Body.Index));
            }
        }

        private static void Expel(in Move move, WorldEdit edit) => edit.Stand(move.Target, Standing.Expelled);
    }
}
