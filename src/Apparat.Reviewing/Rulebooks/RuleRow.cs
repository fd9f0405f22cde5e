using System.Collections.Immutable;
using Apparat.ByLaws.Figures;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>A case in which a row does not hold.</summary>
/// <param name="Question">A yes means that this is such a case.</param>
/// <param name="Sources">The sentences that make the exception.</param>
/// <param name="Instead">The row that holds then; null if no figure is given.</param>
internal sealed record RowException(string Question, ImmutableArray<Passage> Sources, RuleRow? Instead = null)
{
    /// <summary>What a yes decides by itself, as a refused consent does; null if it only takes the row out of force.</summary>
    public CountVerdict? Outcome { get; init; }

    /// <summary>Whether the other row is a second way to the same decision.</summary>
    public bool IsOtherWay { get; init; }
}

/// <summary>What a decision needs besides its votes, as a sentence without a full stop.</summary>
internal sealed record RowCondition(string Text, ImmutableArray<Passage> Sources)
{
    /// <summary>Whether it is that another body agrees.</summary>
    public bool IsConsent { get; init; }
}

/// <summary>One rule with its exact figure and its sentences. Without a figure, it says that there is no such rule.</summary>
internal sealed record RuleRow(RuleKey Key, MeetingRuleKind Part)
{
    /// <summary>The ways to take a quorum, a majority or a request.</summary>
    public ImmutableArray<CountReading> Readings { get; init; } = [];

    /// <summary>The same for a deadline.</summary>
    public ImmutableArray<LeadTime> Times { get; init; } = [];

    /// <summary>The value of a <see cref="MeetingSetting"/>; null for any other row.</summary>
    public string? Value { get; init; }

    public ImmutableArray<Passage> Sources { get; init; } = [];

    /// <summary>Who gave it: a person or a language model.</summary>
    public Certainty Certainty { get; init; } = Certainty.Confirmed;

    /// <summary>What it is for; null if its id says that.</summary>
    public string? Title { get; init; }

    public ImmutableArray<RowException> Exceptions { get; init; } = [];

    /// <summary>What must hold besides its figure, in the words that were given: "two officers are present". Mostly empty.</summary>
    public string Proviso { get; init; } = "";

    /// <summary>Its exceptions, and the question whether its proviso is met.</summary>
    public ImmutableArray<RowException> Questions =>
        Proviso.Length == 0
            ? Exceptions
            : Exceptions.Add(
                new($"Does this condition fail: “{Proviso}”?", Sources)
                {
                    Outcome = Part == MeetingRuleKind.Quorum ? CountVerdict.NoQuorum : CountVerdict.Lost,
                }
            );

    public ImmutableArray<RowCondition> Conditions { get; init; } = [];

    /// <summary>Whether a decision only has the ordinary majority of its body.</summary>
    public bool IsInherited { get; init; }

    /// <summary>What speaks against a model's row; mostly empty.</summary>
    public string Caution { get; init; } = "";

    public bool HasFigure => !Readings.IsEmpty || !Times.IsEmpty || Value is not null;

    /// <summary>As it is shown, typed and saved.</summary>
    public string Words =>
        Value ?? (HasFigure ? RuleRowTextFormat.Join(RuleRowTextFormat.Of(Readings, Times, Key.Body), Proviso) : RuleRowTextFormat.None);

    /// <summary>The row as a line of the page; null if the page does not ask for it.</summary>
    public PageAnswer? AsAnswer =>
        Key.Question is { } question
            ? new(Spell(question), HasFigure ? Sources : [])
            {
                Row = this,
                Caution = Caution,
                Counts = [.. Counts],
                KindOfDays = KindOfDays,
            }
            : null;

    // Readings that differ in their base leave the base open.
    private IEnumerable<RequiredCount> Counts
    {
        get
        {
            var counts = Readings.Where(reading => !reading.IsRejection).Select(reading => reading.Count).OfType<RequiredCount>().ToList();
            return counts.TrueForAll(count => count.Base == counts[0].Base)
                ? counts
                : counts.Select(count => count with { Base = null }).Distinct();
        }
    }

    private string KindOfDays =>
        Times.FirstOrDefault()?.Least switch
        {
            { Kind: DayKind.Clear } => "clear",
            { Kind: DayKind.Working } => "working",
            { OwnName: { } name } => name.Split(' ')[0].ToLowerInvariant(),
            _ => "",
        };

    // The short answer is a label for JSON and for the findings. It has no room for a base, a "plus one" or a number of votes.
    private CanonicalAnswer Spell(RuleQuestion question)
    {
        if (!HasFigure)
            return CanonicalAnswer.Silent;
        if (Times is [var time, ..])
            return CanonicalAnswer.Of(time.Least.NominalDays);
        return
            Counts.FirstOrDefault() is { } count && (question.Kind != AnswerKind.Vote || count is { Amount.IsShare: true, OrNumber: null })
            ? count.Spelling
            : new(SavedAnswer.Yes);
    }
}
