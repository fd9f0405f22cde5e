namespace Apparat.ByLaws;

/// <summary>One meeting: its agenda, and the record of what was decided. <see cref="MeetingClerk"/> makes every change to it.</summary>
internal sealed record MeetingRecord
{
    public const int MostItems = 200;

    private static readonly string[] TakenOver = ["organisation", "place", "chair", "secretary"];

    /// <summary>The files of the by-laws, from the folder of the meeting.</summary>
    public string[] Rules { get; init; } = [];
    public string? Organisation { get; init; }
    public MeetingKind Kind { get; init; }

    /// <summary>What its papers call it, such as "extraordinary general meeting"; null for the usual name of its kind.</summary>
    public string? Title { get; init; }

    /// <summary>The body that meets, if that is neither the members nor the board.</summary>
    public string? Body { get; init; }
    public DateOnly? Day { get; init; }
    public string? Time { get; init; }
    public string? Place { get; init; }
    public DateOnly? NoticeSent { get; init; }
    public DateOnly[] Holidays { get; init; } = [];
    public decimal? Signatures { get; init; }
    public string? Chair { get; init; }
    public string? Secretary { get; init; }
    public string? Names { get; init; }
    public string? GuestNames { get; init; }
    public string? Apologies { get; init; }
    public string? Closed { get; init; }

    /// <summary>Who is there now.</summary>
    public Headcount Attendance { get; init; } = new();

    /// <summary>Who was there when the recorded votes were last known to be right. See <see cref="HeadcountChange"/>.</summary>
    public Headcount CountedWith { get; init; } = new();

    public RulesOfTheDay RulesOfTheDay { get; init; } = RulesOfTheDay.None;

    /// <summary>How a list of members was counted, if the numbers began with one.</summary>
    public string[] OnTheList { get; init; } = [];

    /// <summary>The fields that a list has given, each as its key with its number, or with a code of its names. A person has typed all others.</summary>
    public string[] FromTheList { get; init; } = [];

    public ImmutableList<AgendaItem> Items { get; init; } = [];

    /// <summary>Those that a person wrote into its file.</summary>
    public string[] Comments { get; init; } = [];

    public IEnumerable<int> Numbers => Enumerable.Range(1, Items.Count);

    public IEnumerable<ItemVote> Votes => Items.SelectMany(item => item.Votes);

    public bool IsFinished => Items.TrueForAll(item => item.IsFinished) && Votes.Any(vote => vote.Recorded is not null);

    /// <summary>Those that the secretary has not answered, each with the number of its item.</summary>
    public IEnumerable<(int Item, int Vote, string Text)> OpenObjections =>
        from number in Numbers
        from one in this[number].Votes.Index()
        where one.Item is { Stands: false, Recorded.Objection: not null }
        select (number, one.Index + 1, one.Item.Recorded!.Objection!);

    /// <summary>The meeting as it is now, without any vote.</summary>
    public MeetingForm Form =>
        new(
            Kind,
            Attendance.Tally with
            {
                Signed = Signatures,
            },
            Holidays,
            Day,
            Time,
            Place,
            Sent: Day is null ? null : NoticeSent,
            OnTheList: OnTheList
        );

    /// <summary>An item by its number, from 1.</summary>
    /// <exception cref="ByLawException">There is none.</exception>
    public AgendaItem this[int number] =>
        Items.ElementAtOrDefault(number - 1)
        ?? throw new ByLawException(Invariant($"There is no item {number}: the agenda has {Writing.Count(Items.Count, "item")}."));

    public MeetingRecord With(int number, AgendaItem item) => this with { Items = Items.SetItem(number - 1, item) };

    /// <summary>The record with each vote changed. The function gets its item and its number within that.</summary>
    public MeetingRecord WithEachVote(Func<AgendaItem, int, ItemVote> change) =>
        this with
        {
            Items = Items.ConvertAll(item =>
                Enumerable.Range(1, item.Earlier.Count + 1).Aggregate(item, (sofar, number) => sofar.With(number, change(item, number)))
            ),
        };

    /// <summary>Who was there for a vote.</summary>
    public Headcount AttendanceAt(ItemVote vote) => vote.Recorded is null ? vote.Attendance.Or(Attendance) : vote.Attendance;

    public bool IsOfSameBody(MeetingRecord other) => (other.Body, other.Kind == MeetingKind.Board) == (Body, Kind == MeetingKind.Board);

    /// <summary>The fields that a new meeting takes from the last one. That is one of the same body, if there is any.</summary>
    public Dictionary<string, string> TakeOver(IEnumerable<MeetingRecord> others)
    {
        var last = others
            .Where(other => !(other.Day > Day))
            .OrderBy(other => (IsOfSameBody(other), other.Day))
            .LastOrDefault(defaultValue: new());
        string[] lacking = [.. TakenOver.Except(MeetingFields.Meeting.Of(this).Keys)];
        return MeetingFields.Meeting.Of(last).IntersectBy(lacking, field => field.Key).ToDictionary();
    }
}
