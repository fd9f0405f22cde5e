namespace Apparat.ByLaws;

internal sealed record Nominee(string Name, decimal? Votes = null)
{
    /// <summary>Whether the name could be taken for a name with its votes.</summary>
    public bool EndsInNumber => Name is [.., >= '0' and <= '9' or '.'] && ItemReader.Match(Name, @"[\s:][0-9][0-9.]*$").Success;

    /// <summary>Whether another name is this one with a slip of one key mended, or with words added or left out. The page has the same rule.</summary>
    public bool MayBeMendedTo(string other)
    {
        var (one, two) = (Name.ToUpperInvariant(), other.ToUpperInvariant());
        if (!one.Split(' ').Except(two.Split(' ')).Any() || !two.Split(' ').Except(one.Split(' ')).Any())
            return true;
        var start = one.AsSpan().CommonPrefixLength(two);
        (one, two) = (one[start..], two[start..]);
        while (one is [.., var last] && two.EndsWith(last))
            (one, two) = (one[..^1], two[..^1]);
        return (one.Length <= 1 && two.Length <= 1) || (one is [var first, var second] && two == $"{second}{first}");
    }
}

/// <summary>One vote: its figures, what the chair declared, or both.</summary>
internal sealed record ItemVote
{
    public const string NoneOfThese = "None of these";

    /// <summary>Stands in place of a casting vote that nobody gave.</summary>
    public const string NoCastingVote = "none";

    /// <summary>Whether it is on an amendment to its item, and not on the item itself.</summary>
    public bool IsAmendment { get; init; }

    /// <summary>The words of that amendment.</summary>
    public string? Amendment { get; init; }
    public string? MovedBy { get; init; }
    public string? SecondedBy { get; init; }

    /// <summary>What the chair declared, in the secretary's words. Apparat never changes it.</summary>
    public string? Declared { get; init; }

    /// <summary>Those who were declared elected.</summary>
    public string[] Elected { get; init; } = [];

    /// <summary>Whether the secretary has read the objection to it, and keeps it as it is.</summary>
    public bool Stands { get; init; }

    /// <summary>The id of its majority; null unless a person chose one.</summary>
    public string? Decision { get; init; }
    public int? Places { get; init; }
    public Nominee[] Candidates { get; init; } = [];
    public decimal? ForNobody { get; init; }

    /// <summary>In an election, the votes for all of its candidates together.</summary>
    public decimal? For { get; init; }
    public decimal? Against { get; init; }
    public decimal? Abstain { get; init; }

    /// <summary>Blank and spoilt ballots. They count as abstentions, but the minutes tell them apart.</summary>
    public decimal? Blank { get; init; }
    public decimal? Ballots { get; init; }
    public decimal? Postal { get; init; }
    public string? CountedBy { get; init; }
    public string[] ByLot { get; init; } = [];

    /// <summary>"for", "against", "none" or a candidate.</summary>
    public string? CastingVote { get; init; }
    public ExceptionAnswer[] Exceptions { get; init; } = [];

    /// <summary>Who was there for it. Empty while it follows the meeting.</summary>
    public Headcount Attendance { get; init; } = new();
    public RecordedResult? Recorded { get; init; }

    /// <summary>The result that stood in the file beside a vote that a person has edited. It is not saved.</summary>
    public string? ResultBeforeEdit { get; init; }

    public DeclaredWords Words => DeclaredWords.Of(Declared ?? (Elected is [] ? "" : "elected"), namesWinners: Elected is not []);

    public bool IsDeclared => Declared is not null || Elected is not [];

    public bool HasFigures => (For ?? Against ?? ForNobody) is not null || Array.Exists(Candidates, one => one.Votes is not null);

    public bool HasAllTotals => Candidates is not [] && Array.TrueForAll(Candidates, one => one.Votes is not null);

    public bool HasAllFigures => HasAllTotals || (For is not null && Against is not null);

    public bool HasResult => HasFigures || IsDeclared;

    /// <summary>Whether the item was only noted, withdrawn or put off, so that it does not matter who was there.</summary>
    public bool IsWithoutVote => !HasFigures && Words.Sense == DeclaredSense.NotPut;

    /// <summary>Those who were declared elected: by name, or else all who stood if no totals tell them apart.</summary>
    public string[] Winners =>
        Elected is not [] ? [.. Elected.Select(name => FindCandidate(name) ?? name).Distinct()]
        : Words.ElectsAll && (Words.IsUnanimous || Candidates.Length <= (Places ?? 1) || !HasAllTotals) ? People
        : [];

    /// <summary>Whether the words of the declaration give the votes for and against themselves.</summary>
    public bool AreFiguresInWords =>
        Declared is { } words
        && (For ?? Against) is not null
        && new[] { For, Against }.OfType<decimal>().All(votes => ItemReader.Match(words, Invariant($"(?<![0-9]){votes}(?![0-9])")).Success);

    /// <summary>The same for the names of the winners.</summary>
    public bool AreWinnersInWords =>
        Elected is not []
        && Words is { Elects: false, IsManner: false }
        && Elected.All(name => Declared!.Contains(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>The candidates, without a choice such as "None of these".</summary>
    public string[] People => [.. Candidates.Select(one => one.Name).Where(name => !new CandidateVotes(name, 0).IsNobody)];

    public IEnumerable<decimal> Figures =>
        new[] { For, Against, Abstain, Blank, ForNobody, Ballots, Postal }.Concat(Candidates.Select(one => one.Votes)).OfType<decimal>();

    /// <summary>The vote before anybody has voted.</summary>
    public ItemVote WithoutResult() =>
        this with
        {
            Candidates = Array.ConvertAll(Candidates, one => new Nominee(one.Name)),
            ForNobody = null,
            For = null,
            Against = null,
            Abstain = null,
            Blank = null,
            Declared = null,
            Elected = [],
            CountedBy = null,
            ByLot = [],
            CastingVote = null,
        };

    /// <summary>The candidate with this name, or the only one with this word in theirs.</summary>
    public string? FindCandidate(string name)
    {
        var names = Array.ConvertAll(Candidates, one => one.Name);
        return Array.Find(names, one => one.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? (Array.FindAll(names, one => one.Split(' ').Contains(name, StringComparer.OrdinalIgnoreCase)) is [var only] ? only : null);
    }

    /// <exception cref="ByLawException">There is none.</exception>
    public string CandidateCalled(string name) =>
        FindCandidate(name)
        ?? throw new ByLawException(
            $"\"{name}\" is not one of the candidates. Name {Writing.List(Candidates.Select(one => one.Name), "or")}, or change the candidates."
        );

    /// <summary>The form of a meeting with the figures of this vote. A candidate without a total is left out.</summary>
    public MeetingForm FiguresIn(MeetingForm meeting)
    {
        var totals = Candidates.Append(new(NoneOfThese, ForNobody)).Where(one => one.Votes is not null);
        return meeting with
        {
            Tally = meeting.Tally with
            {
                Yes = For,
                No = Against,
                Abstain = (Abstain + Blank) ?? Abstain ?? Blank,
                Cast = Ballots,
                Places = Places ?? 1,
                Candidates = [.. totals.Select(one => new CandidateVotes(one.Name, one.Votes!.Value))],
            },
            Decision = Decision,
            Exceptions = Exceptions,
            Postal = Postal ?? 0,
            Blank = Blank ?? 0,
            BrokenTie =
                ByLot is not [] ? new([.. ByLot.Select(name => FindCandidate(name) ?? name).Distinct()], BrokenTie.ByLot)
                : CastingVote is { } favoured && FindCandidate(favoured) is { } winner ? new([winner], "on a casting vote")
                : null,
        };
    }

    /// <summary>The form for a count of its figures.</summary>
    /// <exception cref="ByLawException">What was entered does not fit together.</exception>
    public MeetingForm ToCountIn(MeetingForm meeting)
    {
        var form = FiguresIn(meeting);
        var tally = form.Tally;
        if (HasFigures && Postal > (For ?? 0) + (Against ?? 0) + (tally.Abstain ?? 0) + tally.Candidates.Sum(one => one.Votes))
            throw new ByLawException("There are more postal votes than votes. Include them in the totals.");
        return tally.Candidates.IsEmpty ? WithCastingVote(form) : CheckedForElection(form);
    }

    /// <summary>The form for a count by itself, where its candidates have no totals.</summary>
    /// <exception cref="ByLawException">They are more than the places.</exception>
    public MeetingForm UnopposedIn(MeetingForm meeting)
    {
        var form = FiguresIn(meeting);
        return People.Length > form.Tally.Places
            ? throw new ByLawException($"{TooMany(People.Length, form.Tally.Places)} Give the votes of each, or the number of places.")
            : form with
            {
                IsUnopposed = true,
                Tally = form.Tally with { Candidates = [.. Candidates.Select(one => new CandidateVotes(one.Name, 0))] },
            };
    }

    public static string TooMany(int candidates, int places) =>
        $"{Writing.Count(candidates, "candidate")} cannot all be elected to {Writing.Count(places, "place")}.";

    private MeetingForm WithCastingVote(MeetingForm form) =>
        CastingVote?.ToLowerInvariant() switch
        {
            null => form,
            NoCastingVote => form with { Circumstances = [Circumstance.NoCastingVote] },
            ("for" or "against") and var side => form with { CastingVote = side == "for" },
            _ => throw new ByLawException($"A casting vote on a motion is \"for\" or \"against\", not \"{CastingVote}\"."),
        };

    private MeetingForm CheckedForElection(MeetingForm form)
    {
        if (For is not null)
            throw new ByLawException("Give votes for a motion or for candidates, not both: one count is a motion or an election.");
        if (Array.Find(Candidates, one => one.Votes is null) is { } uncounted)
            throw new ByLawException($"Give the votes for {uncounted.Name}.");
        foreach (var name in ByLot.Append(CastingVote).OfType<string>().Where(name => name != NoCastingVote))
            _ = CandidateCalled(name);
        return form;
    }
}
