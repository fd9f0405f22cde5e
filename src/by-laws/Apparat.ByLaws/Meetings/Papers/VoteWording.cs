using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.ByLaws;

/// <summary>Puts one vote into words, from its record alone: what the chair declared, or else what was proposed.</summary>
internal sealed class VoteWording(AgendaItem item, ItemVote vote)
{
    private readonly DeclaredWords _words = vote.Words;
    private readonly VoteMinutesWriter _figures = new(
        vote.FiguresIn(new(default, new(), [])),
        vote.IsAmendment ? "The amendment" : "The motion"
    );

    /// <summary>For the minutes, without the quorum and the marks.</summary>
    public string Sentences =>
        vote.Recorded?.Sentences
        ?? Join(vote.IsDeclared ? OnDeclared() + _figures.OnPostal : OnFigures(), OnCounting, vote.Recorded?.Basis);

    public string OnlyFigures =>
        Join(TheVotes + _figures.OnPostal, HasCastingVote ? $"The casting vote was {vote.CastingVote!.ToLowerInvariant()}." : "");

    private string OnCounting =>
        vote.CountedBy is not { } means ? ""
        : ResultReader.IsManner(means) ? $"The vote was taken by {means}."
        : $"The {_figures.Ballots} were counted by {means}.";

    private bool IsElection => item.IsElection && !vote.IsAmendment;

    private bool HasTotals => Array.Exists(vote.Candidates, one => one.Votes is not null);

    // Totals and winners give the names already.
    private string OnCandidates =>
        HasTotals || !vote.People.Except(vote.Winners).Any() ? ""
        : vote.People is [var only] ? $"The only candidate was {only}."
        : $"The candidates were {Writing.List(vote.People)}.";

    private string TheVotes =>
        HasTotals ? _figures.OnCandidates
        : _figures.Votes.Length > 0 && !vote.AreFiguresInWords ? $"The votes were {_figures.Votes}."
        : "";

    /// <summary>The vote as recorded, with its result in a few words.</summary>
    public static ItemVote WithResult(AgendaItem item, ItemVote vote, RecordedResult recorded)
    {
        var wording = new VoteWording(item, vote);
        return vote with { Recorded = recorded with { Result = wording.InBrief(recorded) }, ResultBeforeEdit = null };
    }

    /// <summary>"carried as amended", or "Ada elected unopposed".</summary>
    public static string Declaration(ItemVote vote)
    {
        var words = vote.Words;
        return vote.Winners is [] || vote.AreWinnersInWords ? vote.Declared ?? ""
            : words.Elects ? $"{Writing.List(vote.Winners)} {DeclaredSentence.Lowered(vote.Declared ?? "elected")}"
            : $"{Writing.List(vote.Winners)} elected{(words.IsManner ? $" {DeclaredSentence.Lowered(vote.Declared!)}" : $", {vote.Declared}")}";
    }

    /// <summary>"Amendment" or "Second ballot"; null for the only vote on the item itself, and for what was not voted on.</summary>
    public static string? Label(AgendaItem item, int number)
    {
        string[] ordinals = ["First", "Second", "Third", "Fourth", "Fifth", "Sixth"];
        if (item[number].IsAmendment)
            return "Amendment";
        var ballots = item.Votes.ConvertAll(one => !one.IsAmendment && (one.HasFigures || !one.HasResult));
        var (place, noun) = (ballots.Take(number).Count(isOne => isOne), item.IsElection ? "ballot" : "vote");
        return !ballots[number - 1] || item.Votes.Count(one => !one.IsAmendment) == 1 ? null
            : place <= ordinals.Length ? $"{ordinals[place - 1]} {noun}"
            : Invariant($"{Writing.Capital(noun)} {place}");
    }

    /// <summary>The result of an item, with those whom an earlier ballot elected; null until it has one.</summary>
    public static string? ResultOf(AgendaItem item) =>
        item.Vote.Recorded is null
            ? null
            : string.Join(
                "; ",
                item.Earlier.Where(one => one.Recorded is { Elected: not [] }).Append(item.Vote).Select(one => one.Recorded!.Shown)
            );

    /// <summary>With a full stop, unless it ends in a sign of its own.</summary>
    public static string AsSentence(string text) => text is [.., '.' or '!' or '?' or ':' or '”' or '"' or '…'] ? text : $"{text}.";

    public static string Join(params string?[] sentences) => string.Join(' ', sentences.Where(one => !string.IsNullOrEmpty(one)));

    private string InBrief(RecordedResult recorded)
    {
        var sides = vote is { For: { } yes, Against: { } no } ? $"{Figure(yes)}-{Figure(no)}" : "";
        var totals = string.Join(", ", vote.Candidates.Select(one => $"{one.Name} {Figure(one.Votes ?? 0)}"));
        return recorded switch
        {
            _ when vote.IsDeclared => Join(
                vote.Winners is [] ? Writing.Capital(vote.Declared!) : Declaration(vote),
                vote.AreFiguresInWords ? "" : sides
            ),
            { Proposed: null } => HasTotals ? totals : sides,
            { Proposed: CountVerdict.NoQuorum } => "No quorum",
            { Elected: not [] } => Join($"{Writing.List(recorded.Elected)} elected", sides),
            { Proposed: CountVerdict.NobodyElected } => Join("Nobody elected", sides),
            _ => Join($"{recorded.Proposed}", sides),
        };
    }

    private string OnFigures()
    {
        if (vote.Recorded is not { Proposed: { } verdict } recorded)
            return OnlyFigures;
        if (IsElection && !HasTotals)
            return $"{VoteMinutesWriter.Were(vote.People)} {(recorded.Elected is [] ? "not " : "")}elected{_figures.WithVotes}.{_figures.OnPostal}";
        var result = new CountResult(verdict, [], [])
        {
            Elected = [.. recorded.Elected],
            Tied = [.. recorded.Tied],
            IsByCastingVote = HasCastingVote,
        };
        return _figures.OnVote(verdict, result);
    }

    private string WithVotes => vote.AreFiguresInWords ? "" : _figures.WithVotes;

    private bool HasCastingVote => vote.For == vote.Against && vote.CastingVote?.ToLowerInvariant() is "for" or "against";

    private string OnDeclared() => IsElection && vote.Winners is not [] && !vote.AreWinnersInWords ? OnWinners() : OnWords();

    private string OnWords()
    {
        var isDecided = !IsElection && _words.Sense is DeclaredSense.Carried or DeclaredSense.Lost or DeclaredSense.Tied;
        var said = DeclaredSentence.Of(vote.Declared ?? Declaration(vote), SubjectOf(isDecided));
        if (!isDecided)
            return IsElection ? Join(OnCandidates, TheVotes, AsSentence(said)) : Join(AsSentence(said), TheVotes);
        var rest = (HasCastingVote && !_words.NamesCastingVote ? " on a casting vote" : "") + WithVotes;
        return AsSentence(rest.Length > 0 ? said.TrimEnd('.') + rest : said);
    }

    // Null where the words are about something that the item does not name, as "agreed to leave the post vacant" is.
    private string? SubjectOf(bool isDecided)
    {
        if (vote.IsAmendment)
            return "The amendment";
        if (IsElection)
            return _words.Sense is DeclaredSense.NotPut or DeclaredSense.Tied ? "The election" : null;
        var isMotion = vote.MovedBy is not null || !item.Earlier.IsEmpty || ItemReader.BeginsAsMotion(item.Title);
        return isDecided ? (isMotion || vote.HasFigures || _words.IsOfMotion ? "The motion" : null)
            : _words.Sense != DeclaredSense.NotPut ? null
            : isMotion ? "The motion"
            : "This item";
    }

    private string OnWinners()
    {
        var winners = vote.Winners;

        var isOneSentence = _words.Elects || _words.IsManner;
        // What is said of somebody else, as in "elected unopposed, Bo withdrew", is a sentence of its own.
        var parts = ItemReader.Match(vote.Declared ?? "elected", @"^(?<own>.*?)(, (?<others>(?-i:\p{Lu}).*))?$").Groups;
        var how =
            _words.Elects ? DeclaredSentence.Lowered(parts["own"].Value)
            : _words.IsManner ? $"elected {DeclaredSentence.Lowered(parts["own"].Value)}"
            : "elected";
        var means = vote.FiguresIn(new(default, new(), [])).BrokenTie is { } tie ? $"The tie was decided {tie.Means}." : "";
        return Join(
                HasTotals ? _figures.OnCandidates : OnCandidates,
                means,
                isOneSentence && parts["others"].Success ? AsSentence(parts["others"].Value) : "",
                AsSentence($"{VoteMinutesWriter.Were(winners)} {how}{(HasTotals ? "" : WithVotes)}"),
                isOneSentence ? "" : AsSentence(Writing.Capital(vote.Declared!))
            ) + _figures.OnOpenPlaces(winners.Length);
    }
}
