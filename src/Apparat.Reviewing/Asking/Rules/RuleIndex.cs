using System.Collections.Concurrent;
using System.Collections.Immutable;
using Apparat.ByLaws;
using Apparat.ByLaws.Questions.Text;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Meetings;
using Apparat.Reviewing.Page;
using Apparat.Tallying;
using Term = Apparat.ByLaws.Questions.Text.Term;

namespace Apparat.Reviewing.Asking;

/// <summary>A document and its page of rules, made ready for questions.</summary>
internal sealed class RuleIndex
{
    private const int MostBefore = 4;

    /// <summary>A part with more sentences is too long to send a reader to.</summary>
    private const int LongestPlace = 25;

    private readonly TermReader _reader;
    private readonly PassageIndex _passages;
    private readonly Lazy<ImmutableDictionary<string, ClausePlace>> _places;
    private readonly Dictionary<string, RuleSentence> _byId;
    private readonly ConcurrentDictionary<(Forum, string?), DecisionList> _decisions = [];

    public RuleIndex(ImportedDocument document, RulesPage page, CancellationToken cancel = default)
    {
        (Page, IsWhole, _reader) = (page, document.Document.Unread is [], new(document.Reading.Bodies, page.Names));
        var sentences = document.Sentences.Where(s => !s.Clause.IsNote).ToList();
        Terms = new(document.Sources, document.Reading, page.Names, cancel);
        _passages = new(document);
        All = [.. sentences.Select((sentence, index) => new RuleSentence(sentence, _passages[index], Terms.Passages[index]))];
        foreach (var provision in All)
            provision.Before = [.. Terms.Near(provision.Terms, MostBefore, 0).Reverse().Select(near => All[near.Index])];
        _places = new(() => ClausePlaces.Of(document));
        _byId = All.ToDictionary(p => p.Passage.Id);
    }

    public RulesPage Page { get; }

    /// <summary>Whether all of the document could be read. If not, nothing follows from its silence.</summary>
    public bool IsWhole { get; }

    public RuleSentence[] All { get; }

    public DocumentTerms Terms { get; }

    private bool HasSeveralInstruments => _places.Value[All[^1].Sentence.Id].Instrument.Index > 0;

    private Dictionary<string, int> Lengths => field ??= _places.Value.Values.CountBy(place => place.Citation).ToDictionary();

    public DutyReader Duties => field ??= new(this);

    public PassageSearch Search => field ??= new(All);

    public StatedCount[] Requirements => field ??= [.. All.SelectMany(new StatedCountReader(this).In)];

    public StatedLeadTime[] Periods => field ??= [.. All.SelectMany(StatedLeadTime.In)];

    /// <summary>When a notice counts as given; null if the document does not say.</summary>
    public NoticeService? Service => field ??= NoticeService.AsRead(this) ?? NoticeService.In(this);

    /// <summary>The last day to send a notice that must count as given on some day.</summary>
    public DateOnly SendBy(DateOnly given) => Service?.Delay is var (count, kind) ? DayCount.Before(given, count, kind) : given;

    /// <summary>The sentences on a tied vote that are not plainly about the other body.</summary>
    public IEnumerable<RuleSentence> OnTies(Forum forum) =>
        Page.Rulebook.On(forum, TieSetting.Key) is { } read
            ? Of(read.Sources)
            : All.Where(p =>
                p.Subjects.Contains(Subject.Tie) && (forum == Forum.Unknown || p.ForumScore * (forum == Forum.Board ? -1 : 1) >= 0)
            );

    /// <summary>Whether the document says that a tied motion is lost, and lets nobody break the tie.</summary>
    public bool LosesTies(Forum forum) =>
        Page.Rulebook.On(forum, TieSetting.Key) is { } read ? read.Ids is ["fails"] : SaysTiesAreLost(forum);

    private bool SaysTiesAreLost(Forum forum) =>
        OnTies(forum).Where(p => !p.Subjects.Contains(Subject.Elect)).ToList() is [_, ..] clauses
        && clauses.Exists(p => p.OnCounting.Contains(MeetingPhrase.TieLoses))
        && clauses.TrueForAll(p =>
            !p.Cues.Contains(Cue.Exception) && PhraseList.Permissions.NamesIn(p.Stems).Contains(PermissionPhrase.ForbidsCasting)
        );

    /// <summary>The sentence that forbids or limits the proxies of a body, if there is one.</summary>
    public RuleSentence? OnProxies(Forum forum) =>
        Page.Rulebook.On(forum, "proxies") is { Ids: not [SavedAnswer.Yes] } limit
            ? Of(limit.Sources).First()
            : Array.Find(
                All,
                p =>
                    p.Subjects.Contains(Subject.Proxy)
                    && p.ForumScore * (forum == Forum.Board ? -1 : 1) >= 0
                    && (p.Cues.Contains(Cue.NoProxy) || p.OnCounting.Contains(MeetingPhrase.ProxyLimit))
            );

    /// <summary>What a body can decide at an "annual", "special" or "regular" meeting, or with null at any.</summary>
    public DecisionList Decisions(Forum forum, Subject? occasion = null) => DecisionsAt(forum, occasion?.Name);

    public DecisionList Decisions(MeetingKind kind) =>
        kind == MeetingKind.Board ? Decisions(Forum.Board) : DecisionsAt(Forum.Members, kind.ToString().ToLowerInvariant());

    public DecisionList Decisions(Inquiry asked) => Decisions(asked.Forum, asked.Occasion);

    private DecisionList DecisionsAt(Forum forum, string? occasion) =>
        _decisions.GetOrAdd((forum == Forum.Board ? forum : Forum.Members, occasion), key => new(this, key.Item1, occasion));

    public IEnumerable<RuleSentence> Of(PageAnswer answer) => Of(answer.Passages);

    public IEnumerable<RuleSentence> Of(IEnumerable<Page.Passage> passages) =>
        passages.Select(p => _byId.GetValueOrDefault(p.Id)).OfType<RuleSentence>();

    /// <summary>The sentences that a user means by the number of a clause, the id of a sentence, or some of its words.</summary>
    /// <exception cref="ByLawException">There are none.</exception>
    public List<RuleSentence> At(string place)
    {
        var quoted = _passages.Find(place).FirstOrDefault([]);
        Predicate<RuleSentence>[] ways =
        [
            p => p.Sentence.Number == place,
            p => p.Sentence.Id == place,
            p => p.Sentence.Number.StartsWith($"{place}(", StringComparison.Ordinal),
            p => quoted.Contains(p.Passage),
        ];
        return ways.Select(way => Array.FindAll(All, way).ToList()).FirstOrDefault(found => found.Count > 0 && place.Length > 0)
            ?? throw new ByLawException($"The document has no clause \"{place}\". Give its number, or at least three of its words.");
    }

    /// <summary>The sentences behind an answer of the page; none if that is silent or no.</summary>
    public List<RuleSentence> Answering(RuleQuestion id) =>
        Page[id].Answer is { Value: { IsSilent: false, Text: not "no" } } answer ? [.. Of(answer)] : [];

    /// <summary>The figure of a line of the page, once for each reading. Its sentence adds what stands around it.</summary>
    public StatedCount[] RequirementsOf(PageFact fact, CountPurpose purpose)
    {
        if (Of(fact.Answer).ToList() is not [var source, ..] sources)
            return [];
        var read = Array.FindAll(Requirements, r => sources.Contains(r.Source)).OrderBy(r => r.Purpose != purpose).ToList();
        var same = read.Find(r => r.AsAnswer == fact.Answer.Value);
        var own = (same ?? new(source, purpose, null) { IsGiven = true }) with
        {
            Purpose = purpose,
            ForumScore = fact.Question.IsAbout(AnswerRoles.Board) ? -1 : 1,
        };
        return fact.Answer is { Count: null, Value.Text: not "yes" }
            ? [own with { Count = null }]
            : [.. fact.Answer.Counts.Select(count => own with { Count = count })];
    }

    /// <summary>A score for each sentence, by its index; 1 for the closest.</summary>
    public double[] Relevance(Inquiry inquiry) => inquiry.Ranks?.Relevance ?? Search.Scores(inquiry);

    /// <summary>The sentences that score at least so much in the search, the closest first.</summary>
    public IEnumerable<RuleSentence> Closest(Inquiry inquiry, double least)
    {
        var scores = Relevance(inquiry);
        return All.Where(p => scores[p.Index] >= least).OrderByDescending(p => scores[p.Index]);
    }

    /// <summary>The place of a sentence as a motion names it, with its instrument if there are several. In a long part, by its own heading or number.</summary>
    public string Cite(RuleSentence sentence) =>
        _places.Value[sentence.Sentence.Id] is var place && HasSeveralInstruments ? place.InFull
        : Lengths[place.Citation] > LongestPlace
        && sentence.Sentence.Number is [>= '0' and <= '9', ..]
        && sentence.Sentence.Clause.Division?.Citation != place.Citation
            ? CiteWithin(sentence)
        : place.Citation;

    private static string CiteWithin(RuleSentence sentence) =>
        sentence.Sentence.Clause.Division?.Path.FirstOrDefault(part => part.Heading.Length > 0) is { IsPrinted: false } titled
            ? $"the section “{titled.Heading}”"
            : sentence.Passage.Citation;

    /// <summary>The same for a list: by its number alone, where that is enough to find it.</summary>
    public string CiteBriefly(RuleSentence sentence) =>
        HasSeveralInstruments
        || sentence.Sentence.Clause.Division?.Path.All(part => part.IsPrinted) != true
        || sentence.Sentence.Clause.Division is { Parent: null, IsDotted: false }
            ? Cite(sentence)
            : sentence.Passage.Citation;

    public Term[] TermsOf(Token[] tokens) => _reader.Read(tokens);

    /// <summary>"the Board".</summary>
    public string NameOf(Forum forum) => Organ.WithArticle(forum == Forum.Board ? Page.Names.Board : Page.Names.Members);

    /// <summary>The sentences under the same heading that stand at most so far from one, with that one.</summary>
    public IEnumerable<RuleSentence> Around(RuleSentence provision, int reach) =>
        All[Math.Max(0, provision.Index - reach)..Math.Min(All.Length, provision.Index + reach + 1)]
            .Where(other => other.Terms.Section == provision.Terms.Section);

    /// <summary>Whether two sentences are cited alike.</summary>
    public static bool AreOneClause(RuleSentence a, RuleSentence b) =>
        ReferenceEquals(a.Sentence.Clause, b.Sentence.Clause)
        || (a.Terms.Section == b.Terms.Section && a.Sentence.Number == b.Sentence.Number)
        || a.Sentence.Sentence.LeadIn?.Id == b.Sentence.Id
        || b.Sentence.Sentence.LeadIn?.Id == a.Sentence.Id
        || (a.Sentence.Sentence.LeadIn is { } leadIn && leadIn.Id == b.Sentence.Sentence.LeadIn?.Id);
}
