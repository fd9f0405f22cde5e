namespace Apparat;

/// <summary>Who counts as new, and what the files of votes do not say. These are the options of <c>apparat recount</c>, in the same words.</summary>
public sealed record RecountOrder
{
    /// <summary>Members who came in after this day, month or year are new: "2019-12-31" or "2019".</summary>
    public string? Since { get; init; }

    /// <summary>In place of a day: the members of these appointers or groups are new.</summary>
    public IReadOnlyList<string> By { get; init; } = [];

    /// <summary>Count only the votes with these words in their name or description.</summary>
    public string? Vote { get; init; }

    /// <summary>What motions need where the tables do not say: "two thirds" or "cloture=3/5 of all".</summary>
    public IReadOnlyList<string> Majorities { get; init; } = [];

    /// <summary>The member whose side wins a tie, and their successors.</summary>
    public IReadOnlyList<string> CastingVotes { get; init; } = [];

    /// <summary>The office-holder whom others may follow, and their successors.</summary>
    public IReadOnlyList<string> Holders { get; init; } = [];

    /// <summary>The side of members without a row: "for", "against", "abstain", "absent" or "unknown".</summary>
    public string? Presume { get; init; }

    /// <summary>The file that lists the members with their appointers; by default members.csv next to the votes.</summary>
    public string? Members { get; init; }

    /// <summary>Answers to questions about that list, as options of <c>apparat seats</c>: "ended left".</summary>
    public IReadOnlyList<string> MembersAs { get; init; } = [];

    /// <summary>Which column has what: "name=Councillor".</summary>
    public IReadOnlyList<string> Columns { get; init; } = [];

    /// <summary>What the file's words or codes mean: "1=for,0=against".</summary>
    public IReadOnlyList<string> Sides { get; init; } = [];

    /// <summary>The sheet of a workbook; by default the first with ballots.</summary>
    public string? Sheet { get; init; }

    /// <summary>The code page of an old CSV file: "windows-1250".</summary>
    public string? Encoding { get; init; }

    private Side? PresumedSide =>
        Presume is null
            ? null
            : VoteWords.SideOf(Presume)
                ?? throw new VoteChoiceException($"The presumed side must be for, against, abstain, absent or unknown, not \"{Presume}\".");

    /// <exception cref="VoteChoiceException">One of the texts cannot be read.</exception>
    internal VoteReadingOptions ToChoices() =>
        new VoteReadingOptions
        {
            Presumed = PresumedSide,
            Chairs = [.. CastingVotes],
            Holders = [.. Holders],
            Sheet = Sheet,
            MembersReading = MembersAs,
        }
            .WithEncoding(Encoding)
            .WithRules(Majorities)
            .WithColumns(Columns)
            .WithSides(Sides);
}
