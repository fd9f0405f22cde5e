using Apparat.Vocabulary;
using CsCheck;

namespace Apparat.Tests;

/// <summary>A rule that was confirmed, saved and opened again is the same on the page, in an answer, at a meeting and in the scenario.</summary>
public sealed class RulebookLaws
{
    private static readonly int Rules = SampleCount.Of(65);

    private static readonly ImportedDocument Document = Rowers.Read(
        Rowers.Text(
            "The Board shall call the annual general meeting with at least 21 days' notice.",
            "The quorum at a general meeting is twenty members.",
            "The members may amend these by-laws by a two-thirds vote at a general meeting."
        )
    );

    private static readonly Gen<int> Sizes = Gen.Int[60, 900];

    [Fact]
    public void A_quorum_is_one_head_count() =>
        Gen.Select(Shares(5, 60), Gen.Int[0, 2], Gen.Int[5, 50], Sizes)
            .Sample(
                (share, form, number, members) =>
                {
                    var (words, needed) = form switch
                    {
                        0 => ($"{share.Words} of the members", share.Of(members)),
                        1 => ($"{share.Words} of the members plus one", share.Of(members) + 1),
                        _ => ($"{share.Words} of the members or {number}, whichever is fewer", Math.Min(share.Of(members), number)),
                    };

                    var byLaws = Reopened($"quorum={words}", members);

                    Assert.Equal(needed, Line(byLaws, RuleQuestion.MembersQuorum).Count?.Needed(members));
                    Assert.Equal($"{needed}", byLaws.Ask($"We have {members} members. What is the quorum?").Verdict);
                    Assert.All([MeetingKind.Annual, MeetingKind.Special], kind =>
                        Assert.Equal(needed, byLaws.Meeting(new(kind, new() { Present = 4 }, [])).Door?.Needed)
                    );
                    Assert.Equal(needed, Assert.Single(RulesOf(byLaws).OfType<Quorum>()).Least.Quantity.In(members));
                },
                iter: Rules
            );

    [Fact]
    public void A_majority_has_one_share_and_one_base() =>
        Gen.Select(Shares(51, 95), Gen.Int[0, 2], Sizes)
            .Sample(
                (share, form, members) =>
                {
                    var (present, cast) = (members - 10, members - 25);
                    var (whom, size, basis) = form switch
                    {
                        0 => ("the votes cast", cast, MajorityBase.Voting),
                        1 => ("those present", present, MajorityBase.Present),
                        _ => ("all members", members, MajorityBase.Members),
                    };
                    var needed = share.Of(size);

                    var byLaws = Reopened($"amend={share.Words} of {whom}", members);

                    var onThePage = Line(byLaws, RuleQuestion.MembersAmend).Count;
                    var inTheScenario = ScenarioToPage.MajorityOf(Assert.Single(RulesOf(byLaws), rule => rule is Amends));
                    var vote = new MeetingForm(
                        MeetingKind.Annual,
                        new()
                        {
                            Present = present,
                            Yes = cast - 3,
                            No = 3,
                        },
                        [],
                        Decision: "amend"
                    );
                    var asked = byLaws.Ask(
                        $"We have {members} members and {present} came. An amendment got {cast - 3} for and 3 against. Did it pass?"
                    );
                    Assert.Equal((needed, basis), (onThePage?.Needed(size), onThePage?.Base));
                    Assert.Equal(needed, byLaws.Meeting(vote).Count?.Needed);
                    // Nobody has confirmed the quorum, so enough votes get no yes.
                    Assert.Equal((cast - 3 >= needed ? null : "no", cast - 3 >= needed), (asked.Verdict, asked.MeetsRule));
                    Assert.Contains(cast - 3 >= needed ? $"comes to {needed}." : $"It takes {needed} votes", asked.Text);
                    Assert.Equal(
                        (share.Over * inTheScenario.Denominator, basis),
                        (share.Under * inTheScenario.Numerator, inTheScenario.Base)
                    );
                },
                iter: Rules
            );

    [Fact]
    public void A_notice_is_one_period() =>
        Gen.OneOf(
                Gen.Int[2, 90].Select(days => (Count: days, Unit: "days")),
                Gen.Int[2, 6].Select(months => (Count: months, Unit: "months"))
            )
            .Sample(
                (count, unit) =>
                {
                    var (day, words) = (new DateOnly(2027, 10, 20), $"at least {count} {unit}");

                    var byLaws = Reopened($"notice={count} {unit}", members: 100);

                    Assert.Contains(byLaws.Rules.Sections.SelectMany(section => section.Lines), line =>
                        line.Certainty == "confirmed" && line.Text.Contains(words)
                    );
                    Assert.Equal($"The rules ask for {words}.", byLaws.Ask("How much notice is needed for the annual meeting?").Text);
                    Assert.Equal(
                        unit == "days" ? day.AddDays(-count) : day.AddMonths(-count),
                        Assert.Single(byLaws.Meeting(new(MeetingKind.Annual, new(), [], day)).Deadlines).LastDay
                    );
                    // A scenario has months of 30 days.
                    Assert.Equal(
                        unit == "days" ? count : 30 * count,
                        Assert.Single(RulesOf(byLaws).SelectMany(rule => rule.Tails).OfType<Notice>()).Days
                    );
                },
                iter: Rules
            );

    private static Gen<TypedShare> Shares(int leastPercent, int mostPercent) =>
        Gen.OneOf(
                Gen.Int[leastPercent, mostPercent].Select(percent => new TypedShare($"{percent}%", percent, 100)),
                Gen.Select(Gen.Int[1, 7], Gen.Int[2, 8], (over, under) => new TypedShare($"{over}/{under}", over, under))
            )
            .Where(share => 100 * share.Over >= leastPercent * share.Under && 100 * share.Over <= mostPercent * share.Under);

    private static ByLawDocument Reopened(string rule, int members)
    {
        var choices = Rowers.NoChoices with { Sizes = Rowers.NoChoices.Sizes.Add("Members", members) };
        return ByLawDocument.Of(Document, choices, ByLawDocument.Of(Document, choices).Confirm(rule).Answers);
    }

    private static PageAnswer Line(ByLawDocument byLaws, RuleQuestion question)
    {
        Assert.Equal(Certainty.Confirmed, byLaws.Draft.Page[question].Certainty);
        return byLaws.Draft.Page[question].Answer;
    }

    private static IEnumerable<Rule> RulesOf(ByLawDocument byLaws) =>
        byLaws.Draft.Scenario.Charter.Clauses.SelectMany(clause => clause.Rules);

    private sealed record TypedShare(string Words, int Over, int Under)
    {
        public int Of(int size) => ((Over * size) + Under - 1) / Under;
    }
}
