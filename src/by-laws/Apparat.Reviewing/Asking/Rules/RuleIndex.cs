using System.Collections.Immutable;
using Apparat.ByLaws.Questions.Text;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Meetings;
using Apparat.Reviewing.Page;
using Term = Apparat.ByLaws.Questions.Text.Term;

namespace Apparat.Reviewing.Asking;

/// <summary>A document and its page of rules, made ready for questions.</summary>
internal sealed class RuleIndex
{
    private const int MostBefore = 4;

    /// <summary>A part with more sentences is too long to send a reader to.</summary>
    private const int LongestPlace = 25;

    private readonly TermReader _reader;
    private readonly Lazy<BodyScopes> _scopes;
    private readonly PassageIndex _passages;
    private readonly Lazy<ImmutableDictionary<string, ClausePlace>> _places;
    private readonly Dictionary<string, RuleSentence> _byId;

    public RuleIndex(ImportedDocument document, RulesPage page, CancellationToken cancel = default)
    {
        (Page, IsWhole, _reader) = (page, document.Document.Unread is [], new(document.Reading.Bodies, page.Names));
        var sentences = document.Sentences.Where(s => !s.Clause.IsNote).ToList();
        Terms = new(document.Sources, document.Reading, page.Names, cancel);
        _passages = new(document);
        _scopes = new(() => document.ReadBodies(page.Names, CancellationToken.None));
        All = [.. sentences.Select((sentence, index) => new RuleSentence(sentence, _passages[index], Terms.Passages[index], _scopes))];
        foreach (var provision in All)
            provision.Before = [.. Terms.Near(provision.Terms, MostBefore, 0).Reverse().Select(near => All[near.Index])];
        _places = new(() => ClausePlaces.Of(document));
        _byId = All.ToDictionary(p => p.Passage.Id);
    }

    public RulesPage Page { get; }

    public Rulebook Book => Page.Rulebook;

    /// <summary>Whether all of the document could be read. If not, nothing follows from its silence.</summary>
    public bool IsWhole { get; }

    public RuleSentence[] All { get; }

    public DocumentTerms Terms { get; }

    private bool HasSeveralInstruments => _places.Value[All[^1].Sentence.Id].Instrument.Index > 0;

    private Dictionary<string, int> Lengths => field ??= _places.Value.Values.CountBy(place => place.Citation).ToDictionary();

    private ILookup<Subject, RuleSentence> BySubject =>
        field ??= All.SelectMany(p => p.Subjects, (p, subject) => (p, subject)).ToLookup(one => one.subject, one => one.p);

    public BodyScopes Scopes => _scopes.Value;

    /// <summary>The id of the conference of delegates that holds the general meeting, if any.</summary>
    public string? Conference => Scopes.Register.Further.FirstOrDefault(body => body.HoldsGeneralMeeting)?.Id;

    public DutyReader Duties => field ??= new(this);

    public ProvisoReader Provisos => field ??= new(this);

    public PassageSearch Search => field ??= new(All);

    public StatedCount[] Requirements => field ??= [.. All.SelectMany(new StatedCountReader(this).In)];

    public StatedLeadTime[] Periods => field ??= [.. All.SelectMany(StatedLeadTime.In)];

    /// <summary>When a notice counts as given; null if no row says.</summary>
    public NoticeService? Service => Book.Find<DeliveryRow>(BodyIds.Members) is { } row ? new(Of(row)[0], row.Delay) : null;

    /// <summary>What a body can decide at an "annual", "special" or "regular" meeting, or with null at any.</summary>
    public ResolvedMeetingRules Decisions(string body, Subject? occasion = null) => Book.Meeting(body, RuleSearch.KindOf(occasion));

    public ResolvedMeetingRules Decisions(MeetingKind kind) =>
        kind == MeetingKind.Board ? Decisions(BodyIds.Board) : Book.Meeting(BodyIds.Members, kind);

    public ResolvedMeetingRules Decisions(Inquiry asked) => Decisions(asked.Body ?? BodyIds.Members, asked.Occasion);

    /// <summary>The sentences whose own words name a subject, in their order.</summary>
    public IEnumerable<RuleSentence> On(Subject subject) => BySubject[subject];

    public ImmutableArray<RuleSentence> Of(Row row) => [.. Of(row.Sources)];

    public IEnumerable<RuleSentence> Of(IEnumerable<Excerpt> cited) =>
        cited.Select(one => _byId.GetValueOrDefault(one.Id)).OfType<RuleSentence>();

    /// <summary>The figures that the built-in reader took a row from, the likeliest first.</summary>
    public ImmutableArray<StatedFigure> FiguresOf(RuleRow row) => [.. row.Places.SelectMany(place => FiguresAt(place, row))];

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
            Question = fact.Question,
            Holder = new(BodyOf(fact)),
        };
        var mayBeDenied = purpose == CountPurpose.Vote && source.DeniesMajority && !fact.IsGiven;
        return mayBeDenied || fact.Answer is { Count: null, Value.Text: not "yes" } ? [own with { Count = null }]
            : same is { Definition: not null, Count.Base: not null } && !fact.IsGiven ? [own]
            : [.. fact.Answer.Counts.Select(count => own with { Count = count })];
    }

    /// <summary>The id of the body whose figure a line of the page has.</summary>
    public string BodyOf(PageFact fact) =>
        fact.Question.IsAbout(AnswerRoles.Board) ? BodyIds.Board : GeneralMeetingIn(Of(fact.Answer).FirstOrDefault());

    /// <summary>The members, or the conference if a sentence on the general meeting gives its rule.</summary>
    public string GeneralMeetingIn(RuleSentence? sentence) =>
        sentence?.Scope is { Body: { HoldsGeneralMeeting: true } conference }
        && Array.FindAll(Requirements, figure => figure.Source == sentence) is var figures
        && (figures is [] || Array.Exists(figures, figure => figure.Holder.Body == conference.Id))
            ? conference.Id
            : BodyIds.Members;

    /// <summary>A score for each sentence, by its index; 1 for the closest.</summary>
    public double[] Relevance(Inquiry inquiry) => Search.Scores(inquiry, [.. AskedRows.For(inquiry, this).SelectMany(row => Of(row))]);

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
    public string NameOf(string body) => Organ.WithArticle(BodyIds.IsMain(body) ? Page.Names.Of(body) : Book.NameOf(body));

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

    private IEnumerable<StatedFigure> FiguresAt(FigurePlace place, RuleRow row)
    {
        var source = _byId[place.Sentence];
        if (row.Purpose is not { } purpose)
            return place.Word is null
                ? row.Times.Take(1).Select(time => new StatedLeadTime(source, time.Least, null) { IsGiven = true })
                : Periods.Where(IsThere);
        return place.Question is { } question
            ? RequirementsOf(Page[question], purpose)
            : Requirements.Where<StatedCount>(IsThere).Select(figure => figure with { Purpose = purpose });

        bool IsThere(StatedFigure figure) => figure.Source == source && figure.Place == place.Word;
    }
}
