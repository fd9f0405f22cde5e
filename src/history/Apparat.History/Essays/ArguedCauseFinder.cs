namespace Apparat.History;

/// <summary>Finds where an essay argues a cause: a sentence names it, and that or the next ones say what it did to the contest.</summary>
internal sealed class ArguedCauseFinder(List<AnalysedEssaySentence> lines, FactFinder finder)
{
    /// <summary>In a text with more sentences, a cause that has only one of a longer paragraph is named in passing.</summary>
    private const int ShortText = 6;

    private static readonly string[] Explaining = AnalysedEssaySentence.Phrases(
        "because,due to,thanks to,therefore,thus,so that,so he,so they,he could,result,meant,led to,allow,let,enable,help,able to,use,ensure,"
            + "gave him,made him,downfall,brought him down,benefit,advantage,main reason,weaken,strengthen,undermine,damage,discredit,isolate,saved,cost,lost him,"
            + "won him,in order to,to defeat,gain,to remove,to get rid,appeal,built him,count on,rely on,guarantee,in return,in exchange,so,as he,since,which made,this made,making,got him,put him,left him,cause,reason,factor,key,vital,crucial,lead to"
    );

    private static readonly string[] Stakes = AnalysedEssaySentence.Phrases(
        "power,support,supporter,loyal,loyalty,ally,vote,majority,rival,opponent,opposition,critic,leader,leadership,win,position,popular,"
            + "reputation,standing,influence,threat,control,party,help him,back,follower,congress,member,victory,succeed"
    );

    private static readonly string[] Announcing = AnalysedEssaySentence.Phrases(
        "essay,i will,i shall,other factor,other reason,many factor,many reason,several factor,factors such as,factors including,reasons include,causes include"
    );

    private readonly Dictionary<StandardExplanation, List<AnalysedEssaySentence>> _naming = finder.Textbook.Causes.ToDictionary(
        cause => cause,
        cause => Naming(cause.Cues, lines, finder.Lexer)
    );

    public CauseTreatmentInEssay Weigh(StandardExplanation cause, CauseMaterial material)
    {
        List<AnalysedEssaySentence> traces = [.. _naming[cause].Union(Naming(cause.Hints, lines, finder.Lexer))];
        var places = _naming[cause]
            .Where(line => Argues(lines.IndexOf(line), cause) || LeadsParagraph(line, cause, traces))
            .Select(line => lines.IndexOf(line))
            .ToList();
        var use =
            places.Count == 0 ? CauseUse.Omitted
            : places.Exists(at => Around(at, before: 1, after: 2).Any(l => l.HasFigure)) ? CauseUse.Weighed
            : CauseUse.Asserted;
        var views = finder.Textbook.Views.Where(v => v.Cause == cause.Id && v.Fact.Grounds.IsChecked).Select(v => v.Fact);
        return new(cause, use, [.. places.Select(at => at + 1)], [.. views], material)
        {
            Mentions = _naming[cause],
            Traces = traces,
            HasProperName = cause.Cues is [var cue, ..] && finder.Lexer.Read(cue.Split('|')[0]) is [{ Name.Person: null }],
        };
    }

    private static List<AnalysedEssaySentence> Naming(string[] words, List<AnalysedEssaySentence> lines, Lexer lexer)
    {
        var cues = Array.ConvertAll(words, cue => new KeywordCue(cue, lexer));
        return lines.FindAll(line => cues.Any(line.Has));
    }

    private int CountCauses(AnalysedEssaySentence line) => _naming.Values.Count(naming => naming.Contains(line));

    // A sentence with several causes only lists them, unless they are two and the essay has more on this one.
    private bool IsOn(StandardExplanation cause, AnalysedEssaySentence line) =>
        line is { IsTitle: false, IsQuestion: false }
        && _naming[cause].Contains(line)
        && (line.IsProse || line.Read.Tokens.Exists(t => t.IsFinite))
        && !line.Says(Announcing)
        && CountCauses(line) <= Math.Min(2, _naming[cause].Count)
        && !(line.Read.Time?.From > finder.Period.Until);

    private bool Argues(int at, StandardExplanation cause)
    {
        var point = Around(at, before: 0, after: 2).TakeWhile(l => IsOn(cause, l) || (CountCauses(l) == 0 && GoesOn(l))).ToList();
        var saysWhyItMatters = point.Exists(l => l.Says(Explaining)) && point.Exists(l => l.Says(Stakes) || NamesOtherPerson(l));
        return saysWhyItMatters && (lines.Count <= ShortText || point.Count > 1 || IsMoreThanPassingRemark());

        bool NamesOtherPerson(AnalysedEssaySentence line) => line.Read.Tokens.Exists(t => t.IsPerson && t.Name != finder.Holder);

        // The sentence stands alone, or its paragraph comes back to the cause.
        bool IsMoreThanPassingRemark() =>
            Around(at, before: 1, after: 1).Count() == 1
            || _naming[cause].Count(l => l.Paragraph == lines[at].Paragraph && IsOn(cause, l)) > 1;
    }

    // A paragraph that opens on a cause and stays with it may take several sentences to say what it did.
    private bool LeadsParagraph(AnalysedEssaySentence line, StandardExplanation cause, List<AnalysedEssaySentence> traces) =>
        IsOn(cause, line)
        && line.Paragraph > lines.First(l => !l.IsTitle).Paragraph
        && lines.FindAll(l => l.Paragraph == line.Paragraph) is var paragraph
        && paragraph.Take(2).Any(traces.Contains)
        && paragraph.Count(traces.Contains) > 1
        && paragraph.Exists(l => l.Says(Explaining) && l.Says(Stakes));

    private static bool GoesOn(AnalysedEssaySentence line) =>
        line.Read.Tokens is [{ FirstWord: "so" or "therefore" or "because" or "it" }, ..]
        || line.Read.Tokens.Take(3).Any(t => t.FirstWord == "this");

    private IEnumerable<AnalysedEssaySentence> Around(int at, int before, int after) =>
        lines[Math.Max(0, at - before)..Math.Min(lines.Count, at + after + 1)].Where(l => l.Paragraph == lines[at].Paragraph);
}
