using Apparat.ByLaws.Words;

namespace Apparat.ByLaws.Links;

/// <summary>Finds how many seats a body has, and how many each class of its members has.</summary>
internal sealed class SizeReader
{
    private static readonly TokenPattern Sitters = new(
        "size/sitters",
        "Eleven people sit on the Board.",
        "<number> .. ( make up | form|comprise | sit|serve on )"
    );

    private readonly Dictionary<NamedBody, (Headcount Size, LinkSentence Sentence)> _ofBodies = [];
    private readonly Dictionary<string, Headcount> _ofClasses = [];

    private readonly ResolvedText _text;

    public SizeReader(ResolvedText text)
    {
        _text = text;
        foreach (var sentence in text.Sentences)
        {
            var counted = sentence
                .Statements.Where(statement => statement.Act is not (Act.Is or Act.Has or Act.Consist or Act.Govern or Act.Form))
                .SelectMany(statement => statement.Mentions)
                .ToHashSet();
            // The parts of one body may be members of another.
            var parts = sentence
                .Statements.Where(one => one.Act == Act.Consist)
                .SelectMany(one => one.Objects)
                .Where(part => part.SaysMembers)
                .ToList();
            foreach (var mention in sentence.Mentions)
            {
                if (mention is { Share.Seats: > 0, Name.Modifiers: [_, ..] })
                    _ofClasses.TryAdd(mention.Name.Key, mention.Share);
                Add(mention.Body, mention.Size ?? (IsWhole(mention) ? mention.Share : null), sentence);
            }

            foreach (var statement in sentence.Statements)
            {
                if (
                    statement is { Act: Act.Has or Act.Consist or Act.Is, Subjects: [var whole], Objects: [var seats] }
                    && !counted.Contains(seats)
                    && (seats.Sense == Sense.Seats || seats.Body == whole.Body)
                    && !statement.SaysEach
                )
                    Add(whole.Body, seats.Share, sentence);
            }

            // "Run by nine trustees", "appoints the 20 secretaries".
            bool IsWhole(Mention people) =>
                people.Name?.Key == people.Body?.Name.Key
                && !parts.Contains(people)
                && !sentence.Words.Has("quorum")
                && (
                    !counted.Contains(people)
                    || (
                        people is { IsPartOf: false, Name.IsDefinite: true }
                        && (people.IsDefinite || people.Has("all"))
                        && !people.Has("other", "remaining", "last")
                    )
                );
        }
    }

    public (Headcount Size, LinkSentence Sentence)? Of(NamedBody body) => _ofBodies.TryGetValue(body, out var found) ? found : null;

    /// <summary>The number in "the club has 120 members".</summary>
    public (int Members, LinkSentence Sentence)? OfMembers =>
        _text.Statements.Find(one =>
            one
                is {
                    Act: Act.Has,
                    IsAsserted: true,
                    Subjects: [{ Body: { IsChosen: false } whole }],
                    Objects: [{ SaysMembers: true, Share.Amount: SeatCountQualifier.Exactly }]
                }
            && whole != _text.Board
            && (whole == _text.Members || whole.Head.Is(WordClass.Organisation))
        )
            is { } stated
            ? (stated.Objects[0].Share!.Seats, stated.Sentence)
            : null;

    /// <summary>The sum in "the Board consists of the Chair and six other directors", or the nine of "has nine directors, who serve a year".</summary>
    public (Headcount Size, LinkSentence Sentence)? OfList(NamedBody body)
    {
        var list = _text.Statements.Find(one =>
            one is { Act: Act.Has or Act.Consist or Act.Is, IsAsserted: true, Subjects: [{ Share: null } whole], Objects: [var first, ..] }
            && whole.Body == body
            && (first.Body is { IsPerson: true } || (first.Share is not null && first.Sense != Sense.Thing))
            && !one.Sentence.Words.Has("quorum", "each")
        );
        if (list is null)
            return null;
        var persons = list.Objects.Count(part => part is { Share: null, Body.IsPerson: true });
        var counted =
            persons == 0
                ? list.Objects
                : list
                    .Sentence.Mentions.Where(one => one.Start > list.Objects[0].Start && one is { Share: not null, Sense: not Sense.Thing })
                    .ToList();
        var isWhole =
            counted is [_, ..]
            && (
                persons > 0
                || (
                    counted is [_]
                    && !list.Sentence.Mentions.Any(one => one.Start > counted[0].Start && one.Share is not null && one.Sense != Sense.Thing)
                )
            );
        return
            isWhole
            && counted.TrueForAll(part => part.Share?.Amount == SeatCountQualifier.Exactly)
            && persons + counted.Sum(part => part.Share!.Seats) is > 1 and var seats
            ? (new(SeatCountQualifier.Exactly, seats, seats), list.Sentence)
            : null;
    }

    /// <summary>The number in "eleven people sit on the Board", if that is all that the sentence counts.</summary>
    public (Headcount Size, LinkSentence Sentence)? OfSitters(NamedBody body) =>
        _text.Sentences.Find(one =>
            one.Mentions.ToList()
                is [{ Share: { Amount: SeatCountQualifier.Exactly, Seats: > 1 }, IsPartOf: false }, .., { Share: null } whole]
            && whole.Body == body
            && !one.Words.Has("also", "and", "exofficio")
            && Sitters.IsIn(ParsedText.Of(one.Text).Tokens)
        )
            is { } sentence
            ? (sentence.Mentions.First().Share!, sentence)
            : null;

    /// <summary>The number in "there are ten assistants".</summary>
    public (Headcount Size, LinkSentence Sentence)? OfStated(NamedBody body) =>
        _text.Statements.Find(one =>
            one
                is {
                    Act: Act.Is,
                    IsAsserted: true,
                    Subjects: [],
                    Objects: [{ Share: { Amount: SeatCountQualifier.Exactly, Seats: > 1 }, Name.Modifiers: [] } all]
                }
            && all.Body == body
        )
            is { } stated
            ? (stated.Objects[0].Share!, stated.Sentence)
            : null;

    /// <summary>Seven for "the independent directors", if another sentence says "seven independent directors".</summary>
    public Headcount? OfClass(BodyName name) => _ofClasses.GetValueOrDefault(name.Key);

    private void Add(NamedBody? body, Headcount? size, LinkSentence sentence)
    {
        if (body is { IsElectorate: false } && size is { Seats: > 1 })
            _ofBodies.TryAdd(body, (size, sentence));
    }
}
