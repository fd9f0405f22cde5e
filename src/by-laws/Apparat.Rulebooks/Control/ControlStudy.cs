namespace Apparat.Rulebooks.Control;

/// <summary>Who can control the board by one rulebook. It counts only the rows that a person or a language model gave, and asks for the others.</summary>
internal sealed class ControlStudy
{
    private const string Damaged = "Apparat could not use some lines of the model's reading, and counts without them.";

    private readonly Rulebook _draft;
    private readonly ImmutableArray<ControlGroup> _searched = [];

    /// <exception cref="ByLawException">The rulebook is past a limit of the search.</exception>
    public ControlStudy(Rulebook book, ControlFacts facts, CancellationToken cancel)
    {
        (_draft, Organisation) = (book, new(WithoutGuesses(book), facts, cancel));
        OnTheReading = book is { IsReadByModel: true, IsComplete: false } ? [Damaged] : [];
        Organisation.EnsureWithinLimits();
        var needs = new NeededRows(Organisation);
        foreach (var group in Enum.GetValues<ControlGroup>())
        {
            Missing = [.. needs.Before(group)];
            if (Missing is not [])
                return;
            var routes = new RouteSearch(Organisation).By(group).ToList();
            Missing = [.. routes.SelectMany(needs.For).DistinctBy(row => row.Key)];
            if (Missing is not [])
                return;
            Routes.AddRange(routes);
            _searched = _searched.Add(group);
        }
    }

    public Organisation Organisation { get; }

    /// <summary>Those of the groups for which every row is known.</summary>
    public List<Route> Routes { get; } = [];

    /// <summary>The rows that the search needs next.</summary>
    public List<MissingRow> Missing { get; } = [];

    public Route? Warning => Routes.Find(route => route.IsWarning(Organisation.Facts));

    /// <summary>The route that the answer opens with; null if there is none.</summary>
    public Route? Foremost => Warning ?? Routes.Find(route => route.Group.Kind == ControlGroup.Members) ?? Routes.FirstOrDefault();

    /// <summary>What even a short answer must say that it assumes.</summary>
    public IEnumerable<string> MainAssumptions => OnTheReading.Concat(new Assumptions(Organisation, Routes).OnSizes());

    private ImmutableArray<string> OnTheReading { get; init; }

    /// <param name="sentencesOn">Gives the sentences that may say what a row is, where the draft cites none.</param>
    public ControlAnswer Answer(Func<RuleKey, IEnumerable<Excerpt>> sentencesOn)
    {
        var answer = new AnswerWriter(Organisation, _searched, Routes).Write();
        return answer with
        {
            Assumed = [.. OnTheReading, .. answer.Assumed],
            Fixes = Missing is [] ? [.. new FixSearch(Organisation, Routes).All()] : [],
            Questions = [.. Missing.Select(new QuestionWriter(Organisation, _draft, sentencesOn).Ask)],
        };
    }

    /// <summary>The same rules after a change.</summary>
    public ControlStudy With(Safeguard safeguard) =>
        // What the change leaves open is silence, and no question.
        new(safeguard.AddTo(Organisation).Book with { IsReadByModel = true }, Organisation.Facts, Organisation.Cancel)
        {
            OnTheReading = OnTheReading,
        };

    /// <summary>The same after a motion that is no <see cref="Safeguard"/>.</summary>
    public ControlStudy WithUntriedMotion() =>
        new(_draft, Organisation.Facts, Organisation.Cancel)
        {
            OnTheReading =
            [
                .. OnTheReading.Union(["These figures leave out the motions on quorums, majorities and meetings that you are trying."]),
            ],
        };

    // The names of bodies stay, since they change no figure.
    private static Rulebook WithoutGuesses(Rulebook book) =>
        book with
        {
            Rows = book.Rows.RemoveAll(row => !row.IsGiven && row is not BodyRow { Body: not BodyIds.Members }),
            Meetings = book.IsReadByModel
                ? book.Meetings
                : [.. book.Meetings.Select(meeting => meeting with { Rows = [.. meeting.Rows.Select(WithoutGuess)] })],
        };

    private static RuleRow WithoutGuess(RuleRow row) =>
        (row.IsGiven ? row : new(row.Key, row.Part)) with
        {
            DraftNotice = row.DraftNotice is { IsGiven: true } notice ? notice : null,
        };
}
