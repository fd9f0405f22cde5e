using static Apparat.Rulebooks.ClauseAnswer;

namespace Apparat.Rulebooks;

/// <summary>Puts the four questions to a rulebook: who chooses the board, who may stand, who the members are, and who can expel them.</summary>
internal sealed class ClauseQuestions(Chain chain)
{
    private readonly Rulebook _book = chain.Likely.Book;

    /// <summary>The four, and a follow-up for every other body.</summary>
    public IEnumerable<ClauseQuestion> All() =>
        [OnCandidates(), OnMembers(), OnExpulsion(), .. _book.Bodies.Select(body => body.Id).Union([BodyIds.Board]).Select(OnChooser)];

    /// <summary>Those that can change the likely answer, whether they are confirmed or not.</summary>
    public List<ClauseQuestion> Deciding()
    {
        List<ClauseQuestion> asked = [];
        AddWithFollowUps(OnChooser(BodyIds.Board));
        // A chooser of some seats matters while it is open who is behind them.
        if (asked[^1].Answer == Several && chain.Likely is { Ends: ChainEnd.Unknown } open)
            asked.AddRange(
                open.Holdings.Select(holding => holding.Body.Id)
                    .Except(asked.ConvertAll(one => one.Body))
                    .Where(id => !_book.IsElectorate(id))
                    .Select(OnChooser)
            );
        var mayVote = asked.Exists(one => one.Answer == Several) && chain.Graph.Bodies.Any(body => body.IsElectorate);
        if (asked[^1].Answer != Members && !mayVote)
            return [.. asked, .. new[] { OnCandidates(), OnMembers(), OnExpulsion() }.Where(KeepsChainOpen)];
        var members = OnMembers();
        if (members.Answer != Directors)
            AddWithFollowUps(OnCandidates());
        if (chain.Likely.MainLine.Exists(link => link.IsGate) && chain.Likely.Ends != ChainEnd.Members)
            return asked;
        AddWithFollowUps(members);
        if (members is { Answer: Board } or { Answer: not Directors, IsConfirmed: false })
            AddWithFollowUps(OnExpulsion());
        return asked;

        void AddWithFollowUps(ClauseQuestion question)
        {
            asked.Add(question);
            var leadsOn = question.Answer is Chair or Other or Approved or Free;
            if (leadsOn && question.Holder is { } next && !asked.Exists(one => one.Body == next))
                AddWithFollowUps(OnChooser(next));
        }
    }

    private bool KeepsChainOpen(ClauseQuestion question) => question.Doubt is { } doubt && doubt == chain.Doubted;

    private ClauseQuestion OnChooser(string id)
    {
        var (topic, body) = (id == BodyIds.Board ? ClauseTopic.Chooser : ClauseTopic.ChooserBy, new ChosenBody(id, _book));
        if (body.IsFinal)
            return new(
                topic,
                id,
                Nobody,
                [.. _book.Rows.Where(row => row.Key.Body == id && row is OutsideRow or TermRow { IsForLife: true })]
            );
        if (body.Seats is not { } seats)
            return new(topic, id, Silent, []);
        var main = body.MainChooser;
        var answer = main switch
        {
            null => seats.Groups.All(group => group.By == SeatChooser.Unknown) ? Silent : Several,
            BodyIds.Board => Board,
            BodyIds.Chair => Chair,
            _ => main == BodyIds.Members || _book.IsElectorate(main) ? Members : Other,
        };
        return new(topic, id, answer, [seats])
        {
            Holder = main,
            IsConfirmed = seats.IsConfirmed || _book.Find<HandoverRow>(id) is { HasHappened: false },
            Doubt = DoubtOn(id, LinkKind.Chooses),
        };
    }

    private ClauseQuestion OnCandidates()
    {
        var gate = chain
            .Likely.Board.Grips.SelectMany(ways => ways)
            .FirstOrDefault(grip => grip.Links.All(link => link.IsGate && !_book.IsElectorate(link.From)))
            ?.Links[0];
        var question = gate is null
            ? new ClauseQuestion(ClauseTopic.Candidates, BodyIds.Board, Anyone, RowsOn(RuleIds.Nominate))
            : new(ClauseTopic.Candidates, BodyIds.Board, Approved, gate.Rows) { Holder = gate.From };
        return WithDoubt(question, gate is null ? DoubtOn(BodyIds.Board, LinkKind.Vets) : null);
    }

    private ClauseQuestion OnMembers()
    {
        if (_book.SeatsOf(BodyIds.Members) is { } seats && !_book.IsElectorate(BodyIds.Members))
            return new(ClauseTopic.Members, BodyIds.Members, Directors, [seats]);
        var admitters = _book.Powers(RuleIds.Admit).Select(power => power.Key.Body).ToList();
        var answer =
            admitters is [] || admitters.Contains(BodyIds.Automatic) ? Anyone
            : admitters.Exists(_book.IsElectorate) ? Members
            : Board;
        return WithDoubt(
            new(ClauseTopic.Members, BodyIds.Members, answer, RowsOn(RuleIds.Admit)) { Holder = answer == Board ? admitters[0] : null },
            DoubtOn(BodyIds.Members, LinkKind.Admits)
        );
    }

    private ClauseQuestion OnExpulsion()
    {
        var powers = _book.Powers(RuleIds.Expel).Where(power => power.Key.Body != BodyIds.Automatic).ToList();
        var ofLeaders = powers.FindAll(power => !_book.IsElectorate(power.Key.Body));
        var free = ofLeaders.Find(IsUnchecked);
        var answer =
            free is not null ? Free
            : powers is [] ? Nobody
            : Limited;
        var question = new ClauseQuestion(ClauseTopic.Expel, BodyIds.Members, answer, RowsOn(RuleIds.Expel))
        {
            Holder = (free ?? ofLeaders.FirstOrDefault())?.Key.Body,
        };
        return WithDoubt(
            question with
            {
                IsConfirmed = question.IsConfirmed && ofLeaders.TrueForAll(power => _book.Find<FreeRow>(power) is { IsConfirmed: true }),
            },
            DoubtOn(BodyIds.Members, LinkKind.Admits, RuleIds.Expel)
        );
    }

    // A power for which no limit was found is not a limited one.
    private bool IsUnchecked(PowerRow expulsion)
    {
        var limits = _book.LimitsOf(expulsion);
        var showsNoLimit = expulsion is { SeemsUnchecked: true, IsShared: false, Consent: null } && !limits.IsLimited;
        return (limits.IsAtWill || showsNoLimit) && !limits.HasFairAppeal;
    }

    private static ClauseQuestion WithDoubt(ClauseQuestion question, UnreadRow? doubt) =>
        question with
        {
            Doubt = doubt,
            IsConfirmed = question.IsConfirmed && doubt is null,
        };

    private ImmutableArray<Row> RowsOn(string decision) => [.. _book.Rows.Where(row => row is PowerRow or GapRow && row.Id == decision)];

    private UnreadRow? DoubtOn(string body, LinkKind kind, string? decision = null) =>
        chain.Book.Rows.OfType<UnreadRow>().FirstOrDefault(row => (row.Body, row.Kind, row.Decision) == (body, kind, decision));
}
