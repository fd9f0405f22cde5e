using static Apparat.Rulebooks.ClauseAnswer;

namespace Apparat.Sentences;

/// <summary>The rows that the learned answers propose. Each is a guess with its chance: <see cref="ChainWeighingStep"/> says which are sure.</summary>
internal sealed class LearnedRows(LearnedClauses learned, RowNames names)
{
    private const int MostTried = 5;
    private const double OnTopic = 0.02;
    private const double SureOfSilence = 0.6;

    private readonly ResolvedText _text = learned.Scores.Text;

    /// <summary>Who may choose the board, the likeliest first.</summary>
    public IEnumerable<SeatRow> OfBoard() =>
        learned
            .On(ClauseTopic.Chooser)
            .TakeWhile(answer => answer != Silent || learned.ChanceOf(ClauseTopic.Chooser, Silent) < SureOfSilence)
            .TakeWhile(answer => answer != Members || IsElectionMentioned)
            .Select(answer => Seated(_text.Board, ClauseTopic.Chooser, answer))
            .OfType<SeatRow>();

    // Members elect most boards, so that is the likeliest answer even for a text that says nothing of it.
    private bool IsElectionMentioned =>
        learned
            .Scores.Best(ClauseTopic.Chooser)
            .Take(MostTried)
            .Any(sentence =>
                sentence.Has(Sign.Election)
                || ((sentence.SpeaksOfChoosing || sentence.Words.Has("vote")) && _text.Names(sentence, _text.Members, _text.Board))
            );

    /// <summary>Whether some sentence says that a body chooses the board.</summary>
    public bool IsSaid(string chooser) =>
        _text.Sentences.Exists(sentence => learned.Scores.SaysChoice(sentence, names.BodyWith(chooser), _text.Board));

    /// <summary>Who chooses a body that chooses the board or its candidates, or that nobody does.</summary>
    public Row? Above(NamedBody body, ClauseTopic topic) =>
        learned
            .On(topic)
            .Where(answer => answer != Silent && !(answer == Chair && body == names.Chair))
            .Select(answer => answer == Nobody ? Outside(body, learned.ChanceOf(topic, answer)) : (Row?)Seated(body, topic, answer))
            .FirstOrDefault(row => row is not null);

    /// <summary>The rows by which somebody alone puts up the candidates.</summary>
    public Row[] ClosedBallot() =>
        learned.MeantBy(ClauseTopic.Candidates, Approved).FirstOrDefault(body => !body.IsElectorate) is { } gatekeeper
            ?
            [
                .. Power(gatekeeper, RuleIds.Nominate, _text.Board, ClauseTopic.Candidates, Approved),
                new ScopeRow(names.IdOf(gatekeeper), RuleIds.Nominate, [BodyIds.Members]),
            ]
            : [];

    /// <summary>The rows by which the board admits and expels the members at will.</summary>
    public Row[] PickedMembers() =>
        [
            .. Power(_text.Board, RuleIds.Admit, _text.Members, ClauseTopic.Members, Board),
            .. Power(_text.Board, RuleIds.Expel, _text.Members, ClauseTopic.Expel, Free),
        ];

    /// <summary>The row by which the directors are the only members.</summary>
    public SeatRow OnlyDirectors() => Seated(_text.Members, ClauseTopic.Members, Directors)!;

    /// <summary>The sentence that comes closest to giving an answer, as one that was not understood.</summary>
    public UnreadRow Doubt(ClauseTopic topic, ClauseAnswer answer) =>
        names.Unread(
            topic == ClauseTopic.Candidates ? _text.Board : _text.Members,
            topic == ClauseTopic.Candidates ? LinkKind.Vets : LinkKind.Admits,
            learned.Scores.Best(topic, answer)[0]
        ) with
        {
            Decision = topic == ClauseTopic.Expel ? RuleIds.Expel : null,
        };

    private OutsideRow Outside(NamedBody body, double chance) =>
        new(names.IdOf(body), IsOutside: true) { Sources = [names.Cite(body)], Chance = chance };

    private SeatRow? Seated(NamedBody body, ClauseTopic topic, ClauseAnswer answer)
    {
        var chooser = answer switch
        {
            Members => _text.Members,
            Board or Directors => _text.Board,
            Chair => names.Chair,
            Other => learned.MeantBy(topic, answer).FirstOrDefault(other => other != body && !other.IsElectorate) switch
            {
                { IsGeneralMeeting: true } => _text.Members,
                var other => other,
            },
            _ => null,
        };
        if (chooser is null)
            return null;
        ImmutableArray<Excerpt> sources = [.. SentenceOn(chooser, body, topic, answer).Select(names.Cite)];
        var seats = new SeatGroup(names.ChooserOf(chooser), SeatCountQualifier.Rest)
        {
            Source = sources.FirstOrDefault(),
            Verb = answer == Directors ? SeatGroup.VerbOfSitters : null,
        };
        return new(names.IdOf(body), [seats])
        {
            Sources = sources,
            Chance = learned.ChanceOf(topic, answer),
            IsDraft = true,
        };
    }

    private Row[] Power(NamedBody holder, string decision, NamedBody over, ClauseTopic topic, ClauseAnswer answer) =>
        Array.ConvertAll(names.AtWill(holder, decision, over, isSure: false, SentenceOn(holder, over, topic, answer)), row =>
            row with
            {
                Certainty = Certainty.PleaseCheck,
                Chance = learned.ChanceOf(topic, answer),
            }
        );

    // Of the best sentences, one that says it goes first, and then one that names both ends and the choice.
    private IEnumerable<LinkSentence> SentenceOn(NamedBody from, NamedBody to, ClauseTopic topic, ClauseAnswer answer) =>
        learned
            .Scores.Best(topic, answer)
            .Take(MostTried)
            .Where(sentence => learned.Scores.ChanceOf(sentence, topic) >= OnTopic && (to == _text.Board || _text.Names(sentence, to)))
            .OrderByDescending(sentence =>
                topic != ClauseTopic.Candidates && to != _text.Members && learned.Scores.SaysChoice(sentence, from, to)
            )
            .ThenByDescending(sentence =>
                learned.Scores.ChanceOf(sentence, topic, answer)
                * (_text.Names(sentence, from, to) ? 3 : 1)
                * (sentence.SpeaksOfChoosing ? 2 : 1)
            )
            .Take(1);
}
