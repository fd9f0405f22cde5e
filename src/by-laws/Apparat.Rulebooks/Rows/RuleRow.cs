using System.Text.Json.Serialization;

namespace Apparat.Rulebooks;

/// <summary>What a rule of a meeting sets.</summary>
internal enum MeetingRuleKind
{
    Deadline,
    Quorum,
    Majority,
    Request,
    Tie,
}

/// <summary>What becomes of a tied motion.</summary>
internal enum TieOutcome
{
    Lost,
    CastingVote,
    Lot,
}

/// <summary>Where the built-in reader found a figure.</summary>
/// <param name="Sentence">The id of its sentence.</param>
/// <param name="Word">Its place among the words; null if the sentence does not spell it out.</param>
/// <param name="Question">The id of the question whose answer led to it, if any.</param>
internal sealed record FigurePlace(string Sentence, int? Word, string? Question);

/// <summary>A rule of a meeting with its exact figure. If it is given and has no figure, it says that there is no such rule.</summary>
internal sealed record RuleRow(RuleKey Key, MeetingRuleKind Part) : Row(Key)
{
    /// <summary>The ways to take a quorum, a majority or a request.</summary>
    public ImmutableArray<CountReading> Readings { get; init; } = [];

    /// <summary>The same for a deadline.</summary>
    public ImmutableArray<LeadTime> Times { get; init; } = [];

    public TieOutcome? Tie { get; init; }

    /// <summary>What must hold besides its figure, in the words that were given: "two officers are present". Mostly empty.</summary>
    public string Proviso { get; init; } = "";

    /// <summary>Whether a person has seen its clause, and has said that its figure is all that it needs.</summary>
    public bool NeedsNothingElse { get; init; }

    /// <summary>The clauses of its sentences, each in one quotation. Only the rules of a prepared meeting have them.</summary>
    public ImmutableArray<Excerpt> WholeClauses { get; init; } = [];

    /// <summary>Until it is given, the one or two clauses that may give it. Only the rules of a prepared meeting have them.</summary>
    public ImmutableArray<NumberedClause> Quoted { get; init; } = [];

    /// <summary>The form that confirms it, likewise.</summary>
    public RuleForm? Form { get; init; }

    /// <summary>The sentences of those clauses with a figure or a person that no rule uses, until somebody says what else it needs.</summary>
    public ImmutableArray<Excerpt> NotCounted { get; init; } = [];

    /// <summary>For a majority, what its clause says of the meetings that can decide, until a person has given that as a rule.</summary>
    public ImmutableArray<Reservation> Reservations { get; init; } = [];

    /// <summary>For a majority, those of other sentences that nobody has assigned to a decision, or dismissed.</summary>
    public ImmutableArray<RuleRow> Unassigned { get; init; } = [];

    /// <summary>For a majority, the other sentences that may limit its decision, and by which Apparat cannot count.</summary>
    public ImmutableArray<Excerpt> OtherLimits { get; init; } = [];

    /// <summary>For the ordinary majority, the sentences that matter only to a motion whose words may fall under them.</summary>
    public ImmutableArray<Excerpt> LimitsOnSomeMotions { get; init; } = [];

    /// <summary>Whether a meeting has kept it, although the document or the saved rule has changed since.</summary>
    public bool IsOfEarlierDay { get; init; }

    /// <summary>Whether it has no clause of its own, and follows the ordinary majority or the usual quorum.</summary>
    public bool IsInherited { get; init; }

    /// <summary>Whether a person has given another rule than was read from its clause.</summary>
    public bool IsCorrected { get; init; }

    /// <summary>Whether it is the deadline of a notice to the members, and not of something that they hand in.</summary>
    public bool IsSentOut
    {
        get => field || Id == RuleIds.Notice;
        init;
    }

    /// <summary>What files and JSON call a rule without a figure to count by, such as "special" for a special resolution.</summary>
    public string? ShortAnswer { get; init; }

    /// <summary>Whether its sentence sets this kind of meeting apart, so that a rule for other meetings does not settle it.</summary>
    public bool IsOwnCase { get; init; }

    /// <summary>For a quorum, whether its sentence also asks for some of those in office.</summary>
    public bool NeedsOfficers { get; init; }

    public ImmutableArray<FigurePlace> Places { get; init; } = [];

    /// <summary>What its clauses also say, and no count looks at.</summary>
    public ImmutableArray<CountProviso> Unread { get; init; } = [];

    /// <summary>For a rule that no meeting lists, the decisions that its sentence speaks of, such as "nominate".</summary>
    public ImmutableArray<string> Matters { get; init; } = [];

    /// <summary>For a drafted rule on ties, whether somebody may break one; null if its words leave that open.</summary>
    public bool? HasCastingVote { get; init; }

    /// <summary>The same rule by each sentence that bears on it and that no row cites.</summary>
    public ImmutableArray<RuleRow> Rivals { get; init; } = [];

    /// <summary>For a guess without a figure of its own, each figure that it may have, as a rule. See <see cref="Gate"/>.</summary>
    public ImmutableArray<RuleRow> Candidates { get; init; } = [];

    /// <summary>Other sentences that may give it, the likeliest first.</summary>
    public ImmutableArray<Excerpt> Others { get; init; } = [];

    /// <summary>For a majority, the period that the built-in reader takes for the notice of its decision.</summary>
    public RuleRow? DraftNotice { get; init; }

    /// <summary>Its exceptions, and the question whether its proviso is met.</summary>
    [JsonIgnore]
    public ImmutableArray<RowException> Questions =>
        Proviso.Length == 0
            ? Exceptions
            : Exceptions.Add(
                new(RowWording.AskIfMet(Proviso), Sources)
                {
                    Outcome = Part == MeetingRuleKind.Quorum ? CountVerdict.NoQuorum : CountVerdict.Lost,
                    IsMetByYes = true,
                }
            );

    public bool HasFigure => !Readings.IsEmpty || !Times.IsEmpty || Tie is not null;

    public bool IsRanked => Readings.Any(reading => reading.IsRanked);

    /// <summary>Whether its clause also says who must be among those counted, and nobody has said what follows from that.</summary>
    public bool NeedsCertainPeople =>
        Proviso.Length == 0 && !NeedsNothingElse && Unread.Any(proviso => proviso.Words == CountProviso.CertainPeople.Words);

    /// <summary>Whether it is a quorum or a majority, and nobody has said if it needs anything besides its figure.</summary>
    public bool MayNeedMore => Part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority && Proviso == Manner && !NeedsNothingElse;

    /// <summary>The part of its proviso on how people vote, such as "the vote is by secret ballot". Mostly empty.</summary>
    public string Manner => Proviso.StartsWith(RowWording.VoteIsBy, StringComparison.Ordinal) ? Proviso.Split(" and ")[0] : "";

    /// <summary>As it is shown and typed.</summary>
    public string Words => HasFigure ? RowWording.Join(RowWording.Of(this), Proviso) : RowWording.None;

    /// <summary>As the file of answers holds it.</summary>
    public string SavedWords =>
        NeedsNothingElse
            ? $"{(this with { Proviso = "" }).Words}{Manner.Replace(RowWording.VoteIsBy, " by ", StringComparison.Ordinal)}, {RowWording.NothingElse}"
            : Words;

    [JsonIgnore]
    public RuleView View => RowWording.Show(this);

    /// <summary>Itself with the figure that the reader would take, unless that has several to choose from.</summary>
    [JsonIgnore]
    public RuleRow AsGuessed => Candidates is [var only] ? only with { Key = Key } : this;

    /// <summary>Whether it rests on the likeliest figure of another row.</summary>
    public bool HasFigureOf(RuleRow other) =>
        other.Places is [var first, ..] && Places.Any(own => (own.Sentence, own.Word) == (first.Sentence, first.Word));

    /// <summary>Whether one of its tests has this figure.</summary>
    public bool States(RequiredCount count) =>
        Readings
            .SelectMany(reading => reading.Tests)
            .Any(test => test.Amount == count.Amount || (!count.Amount.IsShare && test.OrNumber == count.Amount.Number));
}
