using Apparat.English;
using Apparat.Rulebooks.Control;

namespace Apparat.Rulebooks.Chains;

/// <summary>Puts the answer on a chain together, and checks it against a language model's own verdict.</summary>
/// <param name="chain">The chain.</param>
/// <param name="sectionOn">Gives the sentences that most likely say who chooses a body, by its id.</param>
internal sealed class ChainWriter(Chain chain, Func<string, IEnumerable<Excerpt>> sectionOn)
{
    private readonly Rulebook _book = chain.Book;
    private readonly LinkWording _words = new(chain.Book);
    private readonly ChainQuestions _questions = new(chain, sectionOn);

    public ChainAnswer Write()
    {
        if (chain.Graph.IsTooLarge)
            return new(
                ChainEnd.Unknown,
                $"Apparat follows up to {ChooserGraph.MostBodies} bodies that choose one another, and these rules have more. Describe many branches of one kind as one body.",
                []
            );
        var question = chain.Ends == ChainEnd.Unknown ? _questions.Ask() : null;
        var answer = new ChainAnswer(chain.Ends, question?.Text ?? Headline(), [.. chain.Links.Select(Show)])
        {
            IsWarning = chain.IsWarning,
            LacksFirstLink = chain.Proof?.LineTo(BodyIds.Board) is [{ IsFromUnknown: true }, ..],
            Notes = [.. new ChainNotes(chain).All()],
            Question = question,
            Basis = Basis(),
            Bodies =
            [
                .. new[] { BodyIds.Board, BodyIds.Members }
                    .Concat(_book.Bodies.Where(body => !body.IsDraft || !body.Sources.IsEmpty).Select(body => body.Id))
                    .Select(_words.Name)
                    .Distinct(),
            ],
        };
        return Checked(WithFirstPeriod(answer));
    }

    private string Headline() =>
        Writing.Capital($"{(chain.Ends == ChainEnd.Members ? "under these rules, " : "")}{new ChainHeadline(chain).Say()}.");

    private ChainLink Show(Link link) =>
        new(_words.Name(link.From), _words.Deed(link), _words.Name(link.To), link.Kind, link.Sources)
        {
            IsOnMainLine = chain.MainLine.Contains(link),
            IsConfirmed = IsConfirmed(link),
            Seats = _words.SeatsOf(link),
            Amount = _words.AmountOf(link),
        };

    private static bool IsConfirmed(Link link) => link.Rows.All(row => row.IsConfirmed);

    private string Basis()
    {
        var read = chain.Links.FindAll(link => !IsConfirmed(link));
        var reader = read.Exists(link => link.Rows.Any(row => row.Certainty == Certainty.ReadByModel)) ? "A language model" : "Apparat";
        var sentences = read.SelectMany(link => link.Sources).Distinct().Count();
        return chain.Links is [] ? ""
            : read is [] ? "This rests on the saved answers."
            : read.Count < chain.Links.Count ? $"This rests partly on the saved answers. {reader} read the other links."
            : $"{reader} read this from {(sentences == 1 ? "one sentence" : $"{NumberWords.Of(sentences)} sentences")} of the rules.";
    }

    private ChainAnswer WithFirstPeriod(ChainAnswer answer)
    {
        var periods = _book.Rows.OfType<FirstPeriodRow>();
        if (periods.FirstOrDefault(period => chain.Links.Exists(link => link.Rows.Contains(period.Seats))) is not { } first)
            return answer;
        var later = new Chain(_book with { Rows = _book.Rows.Remove(first) });
        if (new ChainHeadline(later).Say() == new ChainHeadline(chain).Say())
            return answer;
        var cited = Citations.Of(later.MainLine.SelectMany(link => link.Sources));
        return answer with
        {
            Notes = answer.Notes.Insert(0, $"That holds only {first.Period}. Afterwards, {new ChainHeadline(later).Say()}{cited}."),
            Question = answer.Question ?? (_book.Find<HandoverRow>(first.Seats.Body) is null ? _questions.IsOver(first) : null),
        };
    }

    // Once a person has answered for the chain, the other verdict is only mentioned.
    private ChainAnswer Checked(ChainAnswer answer)
    {
        if (_book.Find<VerdictRow>(BodyIds.Board) is not { } verdict || verdict.Ends == chain.Ends)
            return answer;
        var says = $"“{verdict.Text.TrimEnd('.')}”{Citations.Of(verdict.Sources)}";
        if (
            _book.Rows.Any(row => row is SeatRow or OutsideRow or ElectorateRow or HandoverRow && row.IsConfirmed)
            || chain.Links.Exists(IsConfirmed)
        )
            return answer with { Notes = answer.Notes.Add($"Before your answers, the language model said: {says}.") };
        var disputed = answer with { Ends = ChainEnd.Unknown, IsWarning = false, Headline = $"The language model says: {says}." };
        if (chain.Ends == ChainEnd.Unknown)
            return disputed with { Notes = answer.Notes.Insert(0, "But the rules that it listed leave a link open.") };

        // They part at the first link that is no plain choice, or else that the verdict does not cite.
        var parting = chain.Links.MinBy(link => (link.Kind == LinkKind.Chooses, link.Sources.Intersect(verdict.Sources).Any()));
        var check = parting is null ? "" : $" Check whether {_words.Clause(parting)}{Citations.Of(parting.Sources)}.";
        return disputed with
        {
            Notes = answer.Notes.Insert(0, $"But by the rules that it listed, {new ChainHeadline(chain).Say()}.{check}"),
            Question = parting is { Kind: not LinkKind.Chooses }
                ? _questions.IsRight(parting)
                : _questions.WhoChooses(chain.Graph[parting?.To ?? BodyIds.Board]),
        };
    }
}
