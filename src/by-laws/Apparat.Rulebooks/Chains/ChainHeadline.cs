namespace Apparat.Rulebooks;

/// <summary>Says in one sentence where a complete chain ends.</summary>
internal sealed class ChainHeadline(Chain chain)
{
    private readonly LinkWording _words = new(chain.Book);

    private string Top => chain.MainLine[0].From;

    private string Board => _words.The(BodyIds.Board);

    /// <summary>Without a capital or a full stop.</summary>
    public string Say() =>
        chain.Ends switch
        {
            ChainEnd.Circle when chain.MainLine is [{ Kind: LinkKind.Chooses, To: BodyIds.Board }] => OfCircle(),
            ChainEnd.Circle => $"there is a circle: {OfCircle()}",
            ChainEnd.Appointer => OfLine() + (chain.IsWarning ? $", and {_words.Verb(Top, "serve")} for life" : ""),
            ChainEnd.Members => OfLine(),
            ChainEnd.Shared => OfShares(),
            _ => $"it is not clear who has the last word on {Board}",
        };

    /// <summary>"Who chooses the Board? Apparat reads: the members."</summary>
    public string AsQuestionAndReading() =>
        chain.MainLine[^1] is { Kind: LinkKind.Chooses } last
            ? $"Who chooses {(Part(last) is "" ? Board : _words.MostOf(BodyIds.Board))}? Apparat reads: {_words.The(Top)}{Through}."
            : $"Who chooses {Board}? Apparat reads: {OfLine()}.";

    /// <summary>Who closes the circle, and how.</summary>
    public string OfCircle()
    {
        var own = _words.IsPlural(Top) || chain.Book.IsOnePerson(Top) ? "their own" : "its own";
        return chain.MainLine switch
        {
            [{ Kind: LinkKind.Chooses, To: BodyIds.Board } link] =>
                $"{_words.Does(Top, "choose")} {(_words.ShareOf(link) is null ? "" : "most of ")}{own} successors",
            [{ Kind: LinkKind.Chooses }] =>
                $"{_words.Does(Top, "choose")} {own} {(chain.Book.IsOnePerson(Top) ? "successor" : "successors")}, and {_words.Verb(Top, "decide")} who {(chain.Book.IsOnePerson(BodyIds.Board) ? "is" : "sits on")} {Board}",
            [{ To: BodyIds.Members, Group.Verb: SeatGroup.VerbOfSitters } only, { Kind: LinkKind.Chooses }]
                when _words.ShareOf(only) is null => $"those who sit on {_words.The(Top)} are also the members who choose them",
            [_] => $"{_words.Does(Top, "decide")} who may stand in {own} election",
            [.., { Kind: LinkKind.Nominates or LinkKind.Vets }] =>
                $"{_words.Does(Top, "choose")} the people who decide who may stand against {_words.The(Top)}",
            [{ Kind: LinkKind.Nominates or LinkKind.Vets } gate, ..] =>
                $"{_words.Does(Top, "decide")} who may stand for {_words.The(gate.To)}, and {_words.Verb(Top, "owe")} {own} place to {_words.The(gate.To)}",
            _ => $"{_words.Does(Top, "choose")} the people who choose {_words.The(Top)}",
        };
    }

    private List<string> Between => [.. chain.Holdings.Skip(1).Reverse().Select(holding => _words.The(holding.Body.Id))];

    private string Through
    {
        get
        {
            var choosesDirectlyToo = chain.Links.Exists(link => (link.From, link.To) == (Top, BodyIds.Board));
            return Between is [] ? "" : $", {(choosesDirectlyToo ? "partly " : "")}through {Writing.List(Between)}";
        }
    }

    private string OfLine()
    {
        var last = chain.MainLine[^1];
        var verb = chain.Ends == ChainEnd.Members && Between is [] ? "elect" : "choose";
        var deed = last.Kind switch
        {
            LinkKind.Chooses => $"{_words.Verb(Top, verb)} {Part(last)}",
            LinkKind.Replaces => $"can replace{_words.ReachOf(last)} ",
            _ => $"{_words.Verb(Top, "decide")} who may stand for{_words.ReachOf(last)} ",
        };
        return $"{_words.The(Top)} {deed}{Board}{Through}";
    }

    private string Part(Link link)
    {
        var groups = chain.Board.Split.Groups;
        var own = chain.Holdings[0].Grips;
        var total =
            chain.Book.Find<SizeRow>(BodyIds.Board) is { Least: { } least } size && size.Most == least ? least : chain.Board.Seats?.Sum;
        return own.Count == groups.Length || chain.Book.IsOnePerson(BodyIds.Board) ? ""
            : own is [_] && _words.SeatsOf(link) < total && !_words.IsPlural(BodyIds.Board)
                ? $"{_words.ShareOf(link)} of the {NumberWords.Of(total!.Value)} people on "
            : "most of ";
    }

    private string OfShares()
    {
        var shares = chain.Links.Select(
            (link, at) =>
                at == 0
                    ? $"{_words.Does(link.From, "fill")} {_words.ShareOf(link)} of the seats"
                    : $"{_words.The(link.From)} {_words.ShareOf(link)}"
        );
        string[] byOffice = chain.Board.Split.Groups.Any(group => group.By == SeatChooser.ByOffice)
            ? [chain.Links is [] ? "its seats are filled from several places" : "the others are filled from elsewhere"]
            : [];
        return chain.Links is [var only] && _words.ShareOf(only) is null
            ? $"{_words.Clause(only)}, and nobody{(chain.Book.IsOnePerson(only.From) ? " alone" : "")} chooses {_words.MostOf(only.From)}"
            : $"nobody{(chain.Book.IsOnePerson(BodyIds.Board) ? " alone" : "")} chooses {_words.MostOf(BodyIds.Board)}: {Writing.List([.. shares, .. byOffice])}";
    }
}
