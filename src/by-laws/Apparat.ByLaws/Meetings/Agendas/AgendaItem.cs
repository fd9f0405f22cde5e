namespace Apparat.ByLaws;

internal enum ItemKind
{
    Motion,
    Election,

    /// <summary>Business that needs no vote and no result.</summary>
    Report,
}

/// <summary>An item as the secretary writes it: its text, and its votes with what the chair declared.</summary>
internal sealed record AgendaItem
{
    public const int MostVotes = 50;

    public string Title { get; init; } = "";
    public ItemKind Kind { get; init; }

    /// <summary>The full text, where the title is not the motion itself.</summary>
    public string? Wording { get; init; }
    public string? Note { get; init; }

    /// <summary>The amendments and ballots that came before its last vote.</summary>
    public ImmutableList<ItemVote> Earlier { get; init; } = [];

    /// <summary>The last vote, which gives its result. It is empty until that is entered.</summary>
    public ItemVote Vote { get; init; } = new();

    public ImmutableList<ItemVote> Votes => Earlier.Add(Vote);

    public bool IsElection => Kind == ItemKind.Election;

    /// <summary>Whether its last vote fills one place, as far as its words and fields tell.</summary>
    public bool IsForOnePlace => Vote.Places is { } places ? places == 1 : !ItemReader.IsPlural(Title);

    public MotionSubject Subject => new(Title, Wording);

    public string Heading => IsElection ? $"Election of {Title}" : Title;

    public bool IsFinished => Vote.Recorded is not null || NeedsNoResult;

    /// <summary>Whether nothing was put to a vote: it is a report, or a matter that nobody moved and whose note tells what happened.</summary>
    public bool NeedsNoResult => !Vote.HasResult && (Kind == ItemKind.Report || (Note is not null && !IsPut));

    /// <summary>Whether its kind, its words, a mover or an earlier vote show that something was to be decided.</summary>
    public bool IsPut =>
        IsElection
        || ItemReader.ReadsAsMotion(Title)
        || (Wording ?? Vote.MovedBy ?? Vote.SecondedBy ?? Vote.Decision) is not null
        || !Earlier.IsEmpty;

    /// <summary>A vote by its number from 1, or with 0 the last.</summary>
    /// <exception cref="ByLawException">There is none.</exception>
    public ItemVote this[int number] =>
        number == 0
            ? Vote
            : Votes.ElementAtOrDefault(number - 1)
                ?? throw new ByLawException(Invariant($"There is no vote {number}: this item has {Earlier.Count + 1}."));

    public AgendaItem With(int number, ItemVote vote) =>
        number == 0 || number > Earlier.Count ? this with { Vote = vote } : this with { Earlier = Earlier.SetItem(number - 1, vote) };

    /// <summary>The item as if that vote were its last, so that its fields can be read and set.</summary>
    public AgendaItem At(int number) => this with { Vote = this[number] };

    /// <summary>The item with its last vote among the earlier ones. Those whom that vote elected stand no longer.</summary>
    public AgendaItem WithFurtherVote()
    {
        var elected = Vote.Recorded?.Elected is { } names && names.Length < Vote.Places ? names : [];
        // If the figures fill all of several places, only a person can say for how many the further ballot is.
        var isFilled = Vote.Places > 1 && Vote.Recorded?.Elected.Length >= Vote.Places;
        var next = new ItemVote
        {
            MovedBy = Vote.MovedBy,
            SecondedBy = Vote.SecondedBy,
            Decision = Vote.Decision,
            Places = isFilled ? null : Vote.Places - elected.Length,
            Candidates = [.. Vote.Candidates.ExceptBy(elected, one => one.Name).Select(one => new Nominee(one.Name))],
        };
        return WithEarlier(Vote with { MovedBy = null, SecondedBy = null, Recorded = null }) with { Vote = next };
    }

    /// <exception cref="ByLawException">It has too many.</exception>
    public AgendaItem WithEarlier(ItemVote vote) =>
        Earlier.Count + 1 < MostVotes
            ? this with
            {
                Earlier = Earlier.Add(vote),
            }
            : throw new ByLawException(Invariant($"An item takes at most {MostVotes} votes. Keep the others as another item."));
}
