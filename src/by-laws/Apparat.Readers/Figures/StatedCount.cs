namespace Apparat.Readers;

/// <summary>What people are counted for.</summary>
internal enum CountPurpose
{
    Vote,
    Quorum,
    Request,
}

/// <summary>A figure that a sentence sets.</summary>
internal closed record StatedFigure(RuleSentence Source)
{
    /// <summary>The figure as the page of rules would spell it.</summary>
    public abstract CanonicalAnswer AsAnswer { get; }

    /// <summary>Whose rule it is.</summary>
    public Holder Holder { get; init; } = Holder.Unknown;

    /// <summary>Whether it is taken from the page of rules, and was not found in the sentence.</summary>
    public bool IsGiven { get; init; }

    /// <summary>The keys of the words around it, which tell it from the other figures of its sentence.</summary>
    public HashSet<string> Nearby { get; init; } = [];

    /// <summary>Where it stands in its sentence; null if it was not found there.</summary>
    public int? Place { get; init; }

    /// <summary>The question of the page whose answer it stands for, if any.</summary>
    public RuleQuestion? Question { get; init; }

    /// <summary>Whether both come from the same words.</summary>
    public bool IsReadingOf(StatedFigure other) => (Source, Place) == (other.Source, other.Place);
}

/// <summary>How many people a sentence asks for: to vote in favour, to be present or to sign.</summary>
/// <param name="Source">The sentence.</param>
/// <param name="Purpose">What they are counted for.</param>
/// <param name="Count">How many; null for a formula, or a majority that the document does not define.</param>
internal sealed record StatedCount(RuleSentence Source, CountPurpose Purpose, RequiredCount? Count) : StatedFigure(Source)
{
    public Quantity? Amount => Count?.Amount;

    public MajorityBase? Of => Count?.Base;

    /// <summary>The cues in the words that say whom it is a share of.</summary>
    public HashSet<Cue> Cues { get; init; } = [];

    /// <summary>Whether those words name people: "a majority vote of the Board".</summary>
    public bool NamesPeople { get; init; }

    /// <summary>The first word for people or a body after the figure, such as "senate"; null if there is none.</summary>
    public string? Whom { get; init; }

    /// <summary>The sentence that defines its majority, if that is another one.</summary>
    public RuleSentence? Definition { get; init; }

    /// <summary>Whether it holds only after a meeting has missed its quorum: a share of that quorum, or any number.</summary>
    public bool IsSecondQuorum =>
        Purpose == CountPurpose.Quorum
        && (Cues.Contains(Cue.OfQuorum) || (Amount is { Number: 0 } && Source.Cues.Contains(Cue.MissedQuorum)));

    /// <summary>Whether it is the votes against that it takes to stop a motion.</summary>
    public bool IsRejection =>
        Purpose == CountPurpose.Vote
        && Source.OnCounting.Contains(MeetingPhrase.UnlessRejected)
        && Place > Array.FindIndex(Source.Words.Tokens, word => word.Symbol == "unless");

    public override CanonicalAnswer AsAnswer => Count?.Spelling ?? new("special");

    /// <summary>"Two thirds of those present".</summary>
    public string InWords => (Purpose == CountPurpose.Vote ? Count?.AsVote : Count?.InWords) ?? "a figure that Apparat could not work out";

    /// <summary>Whether it is another way to the same end in one sentence: "by a fifth of the full members, or a tenth of all".</summary>
    public bool IsAlternativeTo(StatedFigure other) =>
        Source == other.Source
        && Amount is { IsShare: true }
        && Holder.For(other.Holder) > 0.5
        && (Purpose == CountPurpose.Vote ? AsAnswer == other.AsAnswer : Purpose == CountPurpose.Request && AsAnswer.Text != "majority");
}
