namespace Apparat.Rulebooks;

/// <summary>Who can control the board by one rulebook. It counts only the <see cref="SettledRows"/>, and asks for the others.</summary>
internal sealed class ControlStudy
{
    private const string Damaged = "Apparat could not use some lines of the language model's reading, and counts without them.";

    private readonly Organisation _draft;
    private readonly ImmutableArray<ControlGroup> _searched = [];

    /// <exception cref="ByLawException">The rulebook is past a limit of the search.</exception>
    public ControlStudy(Rulebook book, ControlFacts facts, CancellationToken cancel)
    {
        (_draft, Organisation) = (new(book, facts, cancel), new(SettledRows.Of(book), facts, cancel));
        OnTheReading = book is { IsReadByModel: true, IsComplete: false } ? [Damaged] : [];
        Organisation.EnsureWithinLimits();
        var needs = new NeededRows(Organisation, book);
        foreach (var group in Enum.GetValues<ControlGroup>())
        {
            Missing = [.. needs.Before(group)];
            if (Missing is not [])
                return;
            var routes = new RouteSearch(Organisation).By(group).ToList();
            Missing = [.. routes.SelectMany(needs.For).DistinctBy(row => row.Key)];
            if (Missing is not [])
                return;
            // The one person at whom the chain ends comes before the directors whom they chose.
            var isOfEntrenched =
                routes is [{ Group: { Size: 1 } alone }, ..] && alone.People.Keys.Single().Id == Organisation.Entrenched?.Id;
            Routes.InsertRange(isOfEntrenched ? 0 : Routes.Count, routes);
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

    /// <summary>It tests on the routes too, once those are known.</summary>
    public FixSearch Fixes => field ??= new(_draft, Missing is [] ? this : null);

    private ImmutableArray<string> OnTheReading { get; init; }

    /// <param name="sentencesOn">Gives the sentences that may say what a row is, where the draft cites none.</param>
    public ControlAnswer Answer(Func<RuleKey, IEnumerable<Excerpt>> sentencesOn)
    {
        var answer = new AnswerWriter(Organisation, _searched, Routes).Write();
        return answer with
        {
            Assumed = [.. OnTheReading, .. answer.Assumed],
            Fixes = [.. Fixes.OfRoutes],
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
        new(_draft.Book, Organisation.Facts, Organisation.Cancel)
        {
            OnTheReading =
            [
                .. OnTheReading.Union(["These figures leave out the motions on quorums, majorities and meetings that you are trying."]),
            ],
        };
}
