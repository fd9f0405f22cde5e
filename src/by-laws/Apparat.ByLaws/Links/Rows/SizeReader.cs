using Apparat.ByLaws.Words;

namespace Apparat.ByLaws.Links;

/// <summary>Finds how many seats a body has, and how many each class of its members has.</summary>
internal sealed class SizeReader
{
    private readonly Dictionary<NamedBody, (Headcount Size, LinkSentence Sentence)> _ofBodies = [];
    private readonly Dictionary<string, Headcount> _ofClasses = [];

    public SizeReader(ResolvedText text)
    {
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

    /// <summary>Seven for "the independent directors", if another sentence says "seven independent directors".</summary>
    public Headcount? OfClass(BodyName name) => _ofClasses.GetValueOrDefault(name.Key);

    private void Add(NamedBody? body, Headcount? size, LinkSentence sentence)
    {
        if (body is { IsElectorate: false } && size is { Seats: > 1 })
            _ofBodies.TryAdd(body, (size, sentence));
    }
}
