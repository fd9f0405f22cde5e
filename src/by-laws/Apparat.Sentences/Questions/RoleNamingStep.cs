namespace Apparat.Sentences;

/// <summary>The first step: which of a document's bodies is the board, and which of its offices the chair.</summary>
internal sealed class RoleNamingStep
{
    private const int MostNames = 60;
    private const int MostOtherNames = 8;
    private const int LeastUses = 3;

    private readonly Token[][] _sentences;
    private readonly Token[][] _headings;
    private readonly ILookup<string, (int Sentence, int At)> _places;

    public RoleNamingStep(IReadOnlyList<SourceSentence> sentences, DocumentReading reading)
    {
        _sentences = reading.Tokens;
        _headings = [.. sentences.SelectMany(s => s.Headings).Distinct().Select(heading => ParsedText.Of(heading).Tokens)];
        _places = _sentences
            .SelectMany((words, s) => words.Select((word, at) => (word.Symbol, Place: (s, at))))
            .ToLookup(w => w.Symbol, w => w.Place);
        var others = OtherNames(reading.Bodies);
        Boards = Choices("board", [.. Of(BodyKind.Committee), new("Officers", BodyKind.Committee), .. others]);
        var offices = Of(BodyKind.Office).DefaultIfEmpty(new("Chair", BodyKind.Office));
        Chairs = Array.FindAll(Choices("chair", [.. offices, .. others]), chair => !IsTheOrganisation(chair.Value));
        Members = [.. Of(BodyKind.Membership).Select(b => b.Name).Append("Members").Distinct()];

        IEnumerable<Body> Of(BodyKind kind) => reading.Bodies.Where(b => b.Kind == kind && b.PartOf is null).Take(MostNames);
    }

    public ModelCandidate<Body>[] Boards { get; }
    public ModelCandidate<Body>[] Chairs { get; }
    public string[] Members { get; }

    // A board may be called anything, such as "the Steering Group" or "the Core". Its kind is not known, and none of the usual ones.
    private Body[] OtherNames(IEnumerable<Body> known)
    {
        var taken = known.SelectMany(b => b.Also.Prepend(b.Name)).Append("Officers").Select(BodyDirectory.KeyOf).ToHashSet();
        return
        [
            .. _sentences
                .SelectMany(words => words.Index().Where(w => w.Item.Article?.Symbol == "the").Select(w => NameAt(words, w.Index)))
                .Where(name => name.Length > 0 && !name.Has("organisation", "bylaw", "member", "meeting"))
                .GroupBy(BodyDirectory.KeyOf)
                .Where(same => same.Count() >= LeastUses && !taken.Contains(same.Key))
                .OrderByDescending(same => same.Count())
                .Take(MostOtherNames)
                .Select(same => new Body(string.Join(' ', same.First().Select(word => Writing.Capital(word.Text))), BodyKind.Meeting)),
        ];

        static Token[] NameAt(Token[] words, int at) =>
            words[at].IsCapital ? [.. words.Skip(at).Take(3).TakeWhile((word, i) => word.IsCapital && (i == 0 || word.Article is null))]
            : BodyNouns.Committees.Contains(words[at].Symbol) || BodyNouns.Offices.Contains(words[at].Symbol) ? [words[at]]
            : [];
    }

    // The name of the organisation is also used with "the", but it stands in the title.
    private bool IsTheOrganisation(Body body) =>
        body.Kind != BodyKind.Office
        && _headings is [var title, ..]
        && BodyDirectory.KeyOf(body.Name).Split(' ').All(word => title.Has(word));

    private ModelCandidate<Body>[] Choices(string role, Body[] bodies)
    {
        var mentions = Array.ConvertAll(bodies, Mentions);
        var most = mentions.Max(m => m.Count);
        return [.. bodies.Zip(mentions, (body, own) => new ModelCandidate<Body>(body, SignsOf(role, body, own, most)))];
    }

    private List<(Token[] Sentence, int Start, int End)> Mentions(Body body) =>
        [
            .. body
                .Also.Prepend(body.Name)
                .Select(name => BodyDirectory.KeyOf(name).Split(' '))
                .OrderByDescending(name => name.Length)
                .SelectMany(name => _places[name[0]], (name, place) => (Name: name, Sentence: _sentences[place.Sentence], place.At))
                .Where(m => m.Name.Index().All(word => m.Sentence.At(m.At + word.Index) == word.Item))
                .Where(m => !BodyNouns.Contrasts.Contains(m.Sentence.At(m.At - 1)))
                .DistinctBy(m => (m.Sentence, m.At))
                .Select(m => (m.Sentence, m.At, m.At + m.Name.Length)),
        ];

    private Features SignsOf(string role, Body body, List<(Token[] Sentence, int Start, int End)> mentions, int most)
    {
        var name = BodyDirectory.KeyOf(body.Name);
        var words = name.Split(' ');
        var neighbours = mentions.SelectMany(m =>
            new[]
            {
                $"after {m.Sentence.At(m.Start - 2)} {m.Sentence.At(m.Start - 1)}",
                $"before {m.Sentence.At(m.End)} {m.Sentence.At(m.End + 1)}",
                $"topic {SynonymGroups.Of(Stemmer.Stem(m.Sentence.At(m.End + 1)))}",
            }
        );
        return new Features()
            .Add($"{role} mentions", StableMath.Log(1 + mentions.Count) / 2)
            .Add($"{role} mentions {name}", StableMath.Log(1 + mentions.Count) / 4)
            .Add($"{role} share", (mentions.Count + 1.0) / (most + 1))
            .Add($"{role} headings", Math.Min(3, _headings.Count(h => words.Take(2).All(word => h.Has(word)))) / 3.0)
            .Add(
                role,
                [name, $"{body.Kind}", $"governs {body.Governs}", $"heads {body.Of is not null}", $"seats {body.LeastSeats is not null}"],
                1
            )
            .Add($"{role} first", mentions.Exists(m => m.Sentence.At(m.End) == "," && m.Sentence.At(m.End + 1) == "vice") ? 1 : 0)
            .Add($"{role} word", words, 0.5)
            .Add($"{role} neighbour", neighbours.Distinct(), 0.15);
    }
}
