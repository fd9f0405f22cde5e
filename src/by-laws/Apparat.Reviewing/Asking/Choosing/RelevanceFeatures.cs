using Apparat.ByLaws.Questions.Model;
using Apparat.Numerics;

namespace Apparat.Reviewing.Asking;

/// <summary>
/// What speaks for each sentence being the one that answers a question, and for there being none. The factors only bring the signs to
/// a like size; their weights are learned.
/// </summary>
internal sealed class RelevanceFeatures
{
    private const int MostSentences = 40;
    private const int SectionReach = 6;

    private static readonly string[] QuestionWords = ["who", "when", "where", "how", "what", "many", "long", "much", "often"];

    private readonly Inquiry _inquiry;
    private readonly RuleIndex _rules;
    private readonly FigureFit _fit;
    private readonly double[] _points;
    private readonly double _best;
    private readonly string _form;
    private readonly HashSet<string> _pairs;
    private readonly HashSet<string>[] _topics;
    private readonly ILookup<RuleSentence, StatedFigure> _figures;
    private readonly ILookup<RuleSentence, string> _cited;

    // The keys of the sentence that asks, and the further ones of the story before it.
    private readonly string[] _asked;
    private readonly string[] _told;

    public RelevanceFeatures(Inquiry inquiry, RuleIndex rules)
    {
        (_inquiry, _rules, _fit, _points) = (inquiry, rules, new(rules, inquiry), rules.Search.Points(inquiry));
        (_best, _pairs, _topics) = (_points.Append(0.01).Max(), [.. Pairs(inquiry.Stems)], inquiry.Topics);
        _asked = [.. PassageSearch.KeysOf(inquiry.Asking, inquiry.AskedSubjects).Distinct()];
        _told = [.. PassageSearch.KeysOf(inquiry.Stems, inquiry.Subjects.Order()).Except(_asked)];
        _form =
            inquiry.Kind != InquiryKind.Other
                ? $"{inquiry.Kind}"
                : Array.FindLast(QuestionWords, inquiry.Asking.Contains) ?? (inquiry.IsMay ? "may" : "is");
        IEnumerable<StatedFigure> figures =
            inquiry.Kind == InquiryKind.Notice ? rules.Periods : rules.Requirements.Where(r => r.Purpose == inquiry.Purpose);
        _figures = figures.ToLookup(figure => figure.Source);
        var line = inquiry.NeedsFigure ? inquiry.FactOn(rules.Page, inquiry.Purpose) : null;
        _cited = PageAnswers
            .FactsFor(inquiry, rules.Page)
            .Prepend(line)
            .OfType<Page.PageFact>()
            .SelectMany(fact => rules.Of(fact.Answer), (fact, sentence) => (fact.Id, sentence))
            .ToLookup(cited => cited.sentence, cited => cited.Id);
    }

    private IEnumerable<string> Keys => _asked.Concat(_told);

    /// <summary>The sentences worth a look. The last choice is null, for a document that is silent.</summary>
    public List<ModelCandidate<RuleSentence?>> Choices()
    {
        var closest = _rules.All.Where(p => _points[p.Index] > 0).OrderByDescending(p => _points[p.Index]).Take(MostSentences);
        var sentences = closest.Union(_cited.Select(p => p.Key)).Union(_figures.Select(p => p.Key).Take(MostSentences));
        return
        [
            .. sentences.Select((p, rank) => new ModelCandidate<RuleSentence?>(p, Similarity(p, rank), Fit(p), Contents(p))),
            new(null, Silence()),
        ];
    }

    private static IEnumerable<string> Pairs(string[] stems) =>
        PassageSearch.KeysOf(stems, []).ToList() is var keys ? keys.Zip(keys.Skip(1), (one, next) => $"{one} {next}") : [];

    // The search passes over these words, but a constitution and its by-laws may have different rules.
    private static string[] Instruments(string[] stems) =>
        [.. stems.Where(stem => PhraseList.Cues.Lists(Cue.Instrument, stem)).Select(stem => stem == "law" ? "byl" : stem[..3])];

    private static double Share<T>(IReadOnlyCollection<T> all, Func<T, bool> holds) => all.Count(holds) / Math.Max(1.0, all.Count);

    // The words that it shares with the question.
    private Features Similarity(RuleSentence sentence, int rank)
    {
        var (own, heading) = (sentence.OwnKeys, sentence.HeadingKeys);
        var section = _rules.Around(sentence, SectionReach).Where(p => p != sentence);
        return new Features()
            .Add("score", 3 * _points[sentence.Index] / _best)
            .Add("points", _points[sentence.Index] / 3)
            .Add($"rank {Math.Min(rank, 6)}")
            .Add("section", 2 * section.Select(p => _points[p.Index]).DefaultIfEmpty().Max() / _best)
            .Add("before", 2 * sentence.Before.Take(1).Sum(p => _points[p.Index]) / _best)
            .Add("pairs", Math.Min(3, Pairs(sentence.Stems).Distinct().Count(_pairs.Contains)))
            .Add("topics", 2 * Share(_topics, own.Overlaps))
            .Add("topics near", 2 * Share(_topics, t => t.Overlaps(sentence.Keys) || sentence.Before.Any(p => t.Overlaps(p.OwnKeys))))
            .Add("asked", 2 * Share(_asked, own.Contains))
            .Add("rarest", Keys.Where(own.Contains).Select(_rules.Search.Rarity).DefaultIfEmpty().Max() / 2)
            .Add("heading", Math.Min(3, Keys.Count(heading.Contains)))
            .Add("is heading", 2 * Share(heading, Keys.Contains))
            .Add("shared asked", _asked.Where(own.Contains), 0.5)
            .Add("shared told", _told.Where(own.Contains), 0.5)
            .Add("shared heading", Keys.Where(heading.Contains), 0.3)
            .Add("lacks", _asked.Except(sentence.Keys), 0.3);
    }

    // Whether it is about the same body, matter and kind of figure.
    private Features Fit(RuleSentence sentence)
    {
        var (kind, unasked) = (_inquiry.Kind, sentence.Subjects.Except(_inquiry.Subjects).Select(subject => subject.Name).ToList());
        var signs = new Features()
            .Add($"body {kind}", sentence.ForumScore * _inquiry.ForumScore)
            .Add($"committee {sentence.IsOfCommittee} {_inquiry.Stems.Contains(StemTokenizer.Stem("committee"))}")
            .Add($"occasion {kind}", _fit.OfOccasion(sentence) / 2)
            .Add($"other matter {kind}", 2 * DecisionSubjects.All.Except(_inquiry.Subjects).Max(other => sentence.About(other)))
            .Add("excepted", Math.Min(2, sentence.Excepted.Count(_inquiry.Subjects.Contains)))
            .Add("for this size", _fit.IsForThisSize(sentence) ? 3 : 0)
            .Add("unasked", unasked, 0.3)
            .Add($"unasked {kind}", unasked, 0.3)
            .Add("cited", _cited[sentence].Take(1).SelectMany(id => new[] { "any", id }), 1);
        if (_inquiry.Matter is { } matter)
            signs.Add($"matter {kind == InquiryKind.Other}", 2 * sentence.AboutMatter(matter));
        if (Instruments(_inquiry.Stems) is [_, ..] meant && Instruments([.. sentence.Stems, .. sentence.Heading]) is [_, ..] named)
            signs.Add($"instrument {meant.Intersect(named).Any()}", 2);
        if (_figures[sentence].ToList() is [_, ..] figures)
        {
            signs.Add($"figure {kind}", 2).Add("figure matter", Math.Max(-2, figures.Max(_fit.OfMatter) / 3));
            signs.Add("figure body", Math.Clamp(figures.Max(_fit.OfBody) / 2, -2, 2));
        }
        if (NamedPartyReader.Offices(sentence.Stems) is { Count: > 0 } offices && NamedPartyReader.Offices(_inquiry.Stems) is var asked)
            signs.Add($"office {asked.Count > 0} {offices.Overlaps(asked)}");
        if (Array.FindAll(_inquiry.Measures, measure => !measure.IsCount) is [var first, ..] given)
            signs.Add($"measure {first.IsTime} {sentence.Measures.Any(measure => given.Any(measure.IsLike))}");
        return signs;
    }

    // Which words of by-laws go with which words of members.
    private Features Contents(RuleSentence sentence)
    {
        HashSet<string> kinds =
        [
            $"length {(int)StableMath.Log(1 + (sentence.Stems.Length * sentence.Stems.Length))}",
            $"items {sentence.Terms.Items.Count > 0}",
            $"first {sentence.Before is []}",
            .. sentence.Norms.Select(norm => $"{norm.Force}"),
            .. sentence.Measures.Select(measure =>
                measure.IsTime ? "time"
                : measure.IsCount ? "count"
                : measure.Unit
            ),
            .. _rules.Requirements.Where(rule => rule.Source == sentence).Select(rule => $"{rule.Purpose}"),
            .. _rules.Periods.Where(period => period.Source == sentence).Select(_ => "period"),
        ];
        var signs = new Features()
            .Add("kind", kinds, 0.5)
            .Add($"kind {_form}", kinds, 0.5)
            .AddBag("words", sentence.OwnKeys, 1)
            .AddBag($"words {_form}", sentence.OwnKeys, 1.5)
            .AddBag($"roles {_form}", sentence.Terms.Whole.Where(term => term.Role is not null).Select(term => term.Word), 1)
            .AddBag($"cues {_form} {_inquiry.Matter is null}", sentence.Cues.Select(cue => cue.Name), 1.5);
        var subjects = sentence.Keys.Where(PassageSearch.IsSubject).Select(Features.Key).ToList();
        var all = sentence.OwnKeys.Select(Features.Key).Union(subjects).ToList();
        foreach (var key in Keys)
            signs.AddBag($"with {key}", PassageSearch.IsSubject(key) ? all : subjects, _asked.Contains(key) ? 1 : 0.6);
        return signs;
    }

    private Features Silence()
    {
        var words = Inquiry.TopicsIn(_inquiry.Asking);
        return new Features()
            .Add("silent", 2)
            .Add($"silent {_form}")
            .Add("silent length", StableMath.Log(1 + _rules.All.Length) - 4)
            .Add($"silent absent {Math.Min(words.Count(IsAbsent), 4)}")
            .Add($"silent present {Math.Min(words.Length - words.Count(IsAbsent), 4)}")
            .Add("silent asked", 3 * Share(words, IsAbsent))
            .Add("silent topics", 3 * Share(_topics, IsAbsent))
            .Add("silent best", _best / 3)
            .Add($"silent numbers {Math.Min(2, _inquiry.Counts.Count + _inquiry.Measures.Length)}")
            .Add($"silent words {HeuristicAnswers.WithoutWords(_inquiry, _rules) is not null}", 2)
            .Add($"silent page {PageAnswers.Silence(_inquiry, _rules) is not null}", 2)
            .Add("silent without", Keys.Where(key => !_rules.Search.Has(key)), 1)
            .Add("silent with", _asked.Where(_rules.Search.Has), 0.5);

        bool IsAbsent(HashSet<string> word) => !word.Any(_rules.Search.Has);
    }
}
