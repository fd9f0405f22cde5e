using Apparat.English;
using Apparat.Reviewing.Meetings;
using Apparat.Tallying;

namespace Apparat.Agendas;

/// <summary>What became of an item, where no figures tell that.</summary>
internal enum ItemOutcome
{
    Agreed,
    Unopposed,
    Carried,
    Lost,

    /// <summary>Nobody broke the tie.</summary>
    Tied,
    Noted,
    Withdrawn,
    Postponed,
}

internal sealed record Nominee(string Name, decimal? Votes = null)
{
    /// <summary>Whether the name could be taken for a name with its votes.</summary>
    public bool EndsInNumber => ItemReader.Match(Name, @"[\s:][0-9][0-9.]*$").Success;
}

/// <summary>A result as it was announced. It is text, so that no later rule or version of Apparat can alter it.</summary>
/// <param name="Result">In a few words.</param>
/// <param name="Minutes">Its sentences.</param>
/// <param name="Rule">The majority and the quorum by which it was counted.</param>
/// <param name="Marks">What nobody has confirmed, in brackets.</param>
/// <param name="Clauses">Where the rule was read.</param>
internal sealed record RecordedResult(string Result = "", string Minutes = "", string Rule = "", string Marks = "", string Clauses = "")
{
    private string[] Readings => Rule.Split(["; or ", "; ", "quorum "], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether a later count has the same result by the same rule, or by one of its readings.</summary>
    public bool IsBorneOutBy(RecordedResult later) => later.Result == Result && !later.Readings.Except(Readings).Any();
}

/// <summary>A motion, an election or other business, with all that was entered for it.</summary>
internal sealed record AgendaItem
{
    public const string NoneOfThese = "None of these";

    public string Title { get; init; } = "";
    public bool IsElection { get; init; }

    /// <summary>The full text, where the title is not the motion itself.</summary>
    public string? Wording { get; init; }
    public string? MovedBy { get; init; }
    public string? SecondedBy { get; init; }
    public string? Note { get; init; }

    /// <summary>The id of its majority; null while that is taken from its words.</summary>
    public string? Decision { get; init; }
    public int? Places { get; init; }
    public Nominee[] Candidates { get; init; } = [];
    public decimal? ForNobody { get; init; }
    public decimal? For { get; init; }
    public decimal? Against { get; init; }
    public decimal? Abstain { get; init; }

    /// <summary>Blank and spoilt ballots. They count as abstentions, but the minutes tell them apart.</summary>
    public decimal? Blank { get; init; }
    public decimal? Ballots { get; init; }
    public decimal? Postal { get; init; }
    public ItemOutcome? Outcome { get; init; }

    /// <summary>The winners of an election that was counted elsewhere.</summary>
    public string[] Elected { get; init; } = [];
    public string? CountedBy { get; init; }
    public string[] ByLot { get; init; } = [];

    /// <summary>"for", "against" or a candidate.</summary>
    public string? CastingVote { get; init; }
    public ExceptionAnswer[] Exceptions { get; init; } = [];

    /// <summary>Who was there for it. Empty while it follows the meeting.</summary>
    public Headcount Attendance { get; init; } = new();
    public RecordedResult? Recorded { get; init; }

    /// <summary>The result that stood in the file beside a vote that a person has edited. It is not saved.</summary>
    public string? ResultBeforeEdit { get; init; }

    public string Heading => IsElection ? $"Election of {Title}" : Title;

    public bool HasFigures => (For ?? Against ?? ForNobody) is not null || Array.Exists(Candidates, one => one.Votes is not null);

    public bool HasResult => HasFigures || Outcome is not null || Elected is not [];

    public bool IsWithoutVote => Outcome is ItemOutcome.Noted or ItemOutcome.Withdrawn or ItemOutcome.Postponed;

    public IEnumerable<string> Winners => Elected.Select(CandidateCalled);

    /// <summary>The same before anybody has voted.</summary>
    public AgendaItem WithoutResult() =>
        this with
        {
            Candidates = Array.ConvertAll(Candidates, one => new Nominee(one.Name)),
            ForNobody = null,
            For = null,
            Against = null,
            Abstain = null,
            Blank = null,
            Outcome = null,
            Elected = [],
            CountedBy = null,
            ByLot = [],
            CastingVote = null,
        };

    /// <summary>The candidate with this name, or the only one with this word in theirs.</summary>
    /// <exception cref="ByLawException">There is none.</exception>
    public string CandidateCalled(string name)
    {
        var names = Array.ConvertAll(Candidates, one => one.Name);
        return Array.Find(names, one => one.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? (Array.FindAll(names, one => one.Split(' ').Contains(name, StringComparer.OrdinalIgnoreCase)) is [var only] ? only : null)
            ?? throw new ByLawException(
                $"\"{name}\" is not one of the candidates. Name {Writing.List(names, "or")}, or change the candidates."
            );
    }

    /// <summary>The form of a meeting with this vote.</summary>
    /// <exception cref="ByLawException">What was entered does not fit together.</exception>
    public MeetingForm AddTo(MeetingForm meeting)
    {
        var form = meeting with
        {
            Tally = meeting.Tally with
            {
                Yes = For,
                No = Against,
                Abstain = (Abstain + Blank) ?? Abstain ?? Blank,
                Cast = Ballots,
                Places = Places ?? 1,
            },
            Decision = Decision,
            Exceptions = Exceptions,
            Postal = Postal ?? 0,
            Blank = Blank ?? 0,
        };
        if (
            Postal > (For ?? 0) + (Against ?? 0) + (form.Tally.Abstain ?? 0) + (ForNobody ?? 0) + Candidates.Sum(one => one.Votes)
            && HasFigures
        )
            throw new ByLawException("There are more postal votes than votes. Include them in the totals.");
        return !HasResult ? form
            : IsElection ? AddElection(form)
            : AddMotion(form);
    }

    private MeetingForm AddMotion(MeetingForm form)
    {
        if (Candidates is not [] || Elected is not [] || ByLot is not [] || ForNobody is not null)
            throw new ByLawException("A motion has no candidates. Make it an election, or give the votes for and against.");
        return form with
        {
            Circumstances = Outcome is ItemOutcome.Tied or ItemOutcome.Lost ? [Circumstance.NoCastingVote] : [],
            CastingVote = CastingVote?.ToLowerInvariant() switch
            {
                null => null,
                "for" => true,
                "against" => false,
                _ => throw new ByLawException($"A casting vote on a motion is \"for\" or \"against\", not \"{CastingVote}\"."),
            },
            Declared = Outcome switch
            {
                _ when HasFigures => null,
                ItemOutcome.Agreed or ItemOutcome.Unopposed => new(CountVerdict.Carried, [], IsUnopposed: true),
                ItemOutcome.Carried => new(CountVerdict.Carried, [], CountedBy: CountedBy),
                ItemOutcome.Lost => new(CountVerdict.Lost, [], CountedBy: CountedBy),
                _ => null,
            },
        };
    }

    private MeetingForm AddElection(MeetingForm form)
    {
        if (Candidates is [])
            throw new ByLawException("Name the candidates first.");
        if (For is not null)
            throw new ByLawException("Give votes for a motion or for candidates, not both: one count is a motion or an election.");
        CandidateVotes[] nobody = ForNobody is { } votes ? [new(NoneOfThese, votes)] : [];
        var tally = form.Tally with { Candidates = [.. Candidates.Select(one => new CandidateVotes(one.Name, one.Votes ?? 0)), .. nobody] };
        var isCountedElsewhere = Winners.ToArray() is not [] && CountedBy is not null;
        var declared = HasFigures && !isCountedElsewhere ? null : DeclaredWinners(tally);
        if ((declared is null || HasFigures) && Array.Find(Candidates, one => one.Votes is null) is { } uncounted)
            throw new ByLawException($"Give the votes for {uncounted.Name}.");
        return form with
        {
            Tally = tally,
            Declared = declared,
            BrokenTie =
                ByLot is not [] ? new([.. ByLot.Select(CandidateCalled).Distinct()], "by lot")
                : CastingVote is { } favoured ? new([CandidateCalled(favoured)], "on a casting vote")
                : null,
        };
    }

    private DeclaredResult? DeclaredWinners(MeetingTally tally)
    {
        var isUnopposed = Outcome is ItemOutcome.Unopposed or ItemOutcome.Agreed;
        if (!isUnopposed && Elected is [])
            return null;
        var winners = tally.Candidates.Where(one => isUnopposed || Winners.Contains(one.Name)).ToList();
        if (winners.Count > tally.Places)
            throw new ByLawException(
                $"{Writing.Count(winners.Count, "candidate")} cannot all be elected to {Writing.Count(tally.Places, "place")}. Give the votes of each, or the number of places."
            );
        string[] people = [.. winners.Where(one => !one.IsNobody).Select(one => one.Name)];
        return new(people is [] ? CountVerdict.NobodyElected : CountVerdict.Elected, people, isUnopposed, CountedBy);
    }
}
