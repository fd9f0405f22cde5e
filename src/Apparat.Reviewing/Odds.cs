using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Reviewing.Stories;

namespace Apparat.Reviewing;

/// <summary>How likely a concern is to be true, and how much it matters if it is.</summary>
/// <remarks>docs/development/training.md says how these figures were set, and how to measure them.</remarks>
internal sealed class Odds(ReviewContext rules, ToldConcern told)
{
    /// <summary>The chance of an unsure answer or a loophole where only the scenario is at hand, which keeps no probabilities.</summary>
    private const double Unknown = 0.65;

    /// <summary>The chance that a concern survives words that the page does not ask about.</summary>
    private const double PastUnreadWords = 0.5;

    /// <summary>The same where those words stand in its own quotation. That is never enough to show it.</summary>
    private const double PastItsOwnWords = 0.3;

    private const double GravityOfSerious = 0.45;

    /// <summary>The gravity of a concern that is no loophole. A gap that half of all by-laws have is less.</summary>
    private const double UsualGravity = 0.2;

    private static readonly Dictionary<string, double> Gravities = new()
    {
        ["GAP004"] = 0.13,
        ["MTG005"] = 0.12,
        ["TEN001"] = 0.12,
    };

    private readonly List<Loophole> _kinds = [.. LoopholeStories.Behind(told.Key)];

    /// <summary>The one clause to show with it; null if it claims a silence.</summary>
    public QuotedClause? Quotation =>
        field ??= Quotations.For(rules, told.Concern, told.Concern.IsQuoted ? told.Concern.Causes : []).FirstOrDefault();

    /// <summary>Whether it is one of the loopholes that the learned reader looks for, and rests on nothing else.</summary>
    public bool IsLoophole => _kinds is [var kind] && LoopholeStories.KeyOf(kind) == told.Key && !told.Concern.Sentences.IsEmpty;

    public double Probability =>
        !told.IsQuestion ? 1
        : NeedsTheMembers ? PastItsOwnWords
        : IsLoophole ? Read(_kinds[0]).Probability
        : told.Doubts.Aggregate(1.0, (chance, doubt) => chance * ChanceOf(doubt));

    /// <summary>Roughly how often it is the worst weak point of a document that has it.</summary>
    public double Gravity => told.Concern.IsUsual ? 0 : GravityOf(told.Concern.Severity, OfKind);

    /// <summary>The doubt that is likeliest to refute it; null if there is none.</summary>
    public Doubt? Weakest => told.Doubts.MinBy(ChanceOf);

    // It says that those in office can act alone, and its quotation has the members agree.
    private bool NeedsTheMembers => _kinds.Exists(PageLoopholes.Facts.ContainsKey) && Topic.MembersAgree.IsIn(Quotation?.Text ?? "");

    private double OfKind =>
        Gravities.TryGetValue(told.Key.Split(':')[0], out var own) && !IsLoophole
            ? own
            : _kinds.Select(kind => Read(kind).Gravity).DefaultIfEmpty(UsualGravity).Max();

    public static double GravityOf(Severity severity, double ofKind = UsualGravity) =>
        severity switch
        {
            Severity.Note => 0,
            Severity.Error => Math.Max(GravityOfSerious, ofKind),
            _ => ofKind,
        };

    private (double Probability, double Gravity) Read(Loophole kind) =>
        rules.Source.Loopholes.GetValueOrDefault(kind.Id(), (Unknown, UsualGravity));

    private double ChanceOf(Doubt doubt)
    {
        if (doubt.Premise is not { } premise)
            return doubt.Unread?.Any(words => words.Id == Quotation?.Id) == true
                ? PastItsOwnWords
                : Either(PastUnreadWords, doubt.Unread is [_, ..] ? [] : _kinds);
        var (roughly, exactly) = rules.Source.Chances.GetValueOrDefault(premise.Fact.Id, (Unknown, Unknown));
        var chance = premise.IsExact ? exactly : roughly;
        chance = premise.IsContrary || premise.Fact == told.Against ? 1 - chance : chance;
        return Either(
            chance,
            _kinds.FindAll(kind => !premise.IsExact && PageLoopholes.Facts.TryGetValue(kind, out var fact) && fact == premise.Fact)
        );
    }

    // The model of loopholes is a second witness to a power, though not to its majority.
    private double Either(double chance, List<Loophole> kinds) =>
        1 - ((1 - chance) * (1 - kinds.Select(kind => Read(kind).Probability).DefaultIfEmpty().Max()));
}
