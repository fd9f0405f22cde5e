namespace Apparat.History;

/// <summary>How a text is built: its title, its points and its conclusion.</summary>
internal sealed class EssayStructure(List<AnalysedEssaySentence> lines)
{
    private const int LongParagraph = 7;

    private static readonly string[] Revising = AnalysedEssaySentence.Phrases("flashcards,revision,timeline");

    private static readonly string[] Testing = AnalysedEssaySentence.Phrases(
        "how far,how much,what extent,how true,how valid,how accurate,how important,how significant,agree,view"
    );

    private static readonly string[] Narrowing = AnalysedEssaySentence.Phrases(
        "compare,contrast,turning point,an account,describe,role of,part did,contribution,how did the,reference to both,mattered more,more important than"
    );

    private static readonly string[] Ranking = AnalysedEssaySentence.Phrases(
        "most important reason,most important factor,most important cause,main reason,biggest reason,mattered most"
    );

    private static readonly string[] Concluding = AnalysedEssaySentence.Phrases(
        "in conclusion,to conclude,overall,to sum up,in summary,all in all,ultimately,on balance,so,therefore,thus,i think,i agree,i disagree,in my"
    );

    private static readonly string[] Adding = AnalysedEssaySentence.Phrases(
        "finally,lastly,another,also,the last,the final,a final,a third,thirdly,a further"
    );

    private static readonly string[] Narrating = AnalysedEssaySentence.Phrases(
        "then,next,after,later,when,meanwhile,now,eventually,in the end"
    );

    private static readonly string[] Reasoning = AnalysedEssaySentence.Phrases(
        "reason,factor,cause,important,significant,explain,meant,help,show,therefore,advantage,why,matter"
    );

    private static readonly string[] Weighing = AnalysedEssaySentence.Phrases(
        "than,without,would,only,but,yet,although,whereas,while,however,whatever,necessary,enough,decisive,decide,because,since,not,cannot,depend,therefore,most,more"
    );

    public List<AnalysedEssaySentence> Title { get; } = lines.FindAll(l => l.IsTitle);

    public List<AnalysedEssaySentence> Body { get; } = lines.FindAll(l => !l.IsTitle);

    /// <summary>The paragraphs that need evidence: all but the first and the conclusion.</summary>
    public IEnumerable<List<AnalysedEssaySentence>> Points =>
        AreNotes ? [] : Paragraphs.Skip(1).Where(paragraph => paragraph != Conclusion && paragraph[0].IsProse);

    /// <summary>Empty if the last paragraph only adds a point or an event.</summary>
    public List<AnalysedEssaySentence> Conclusion =>
        field ??=
            Paragraphs is [_, .., var last]
            && (
                last[0].Begins(Concluding)
                || (Paragraphs.Count > 3 && last[0].IsProse && !last[0].Begins([.. Adding, .. Narrating]) && Weighs(last) && !IsStory)
            )
                ? last
                : [];

    /// <summary>Its conclusion sets one thing against another.</summary>
    public bool HasJudgement => Weighs(Conclusion);

    public bool HasEvidence => Body.Count(l => l.HasFigure) > 1;

    /// <summary>"How far ...?" asks for a view to be tested, and "Why ...?" for reasons to be ranked.</summary>
    public bool TestsAView => Title.Exists(l => l.Says(Testing));

    /// <summary>Its question is about one part of the story, and does not ask for the reasons behind all of it.</summary>
    public bool IsNarrow => Title.Exists(l => l.Says(Narrowing));

    /// <summary>It has a conclusion, or says somewhere what mattered most.</summary>
    public bool HasVerdict => Conclusion is [_, ..] || Body.Exists(l => l.Says(Ranking));

    public bool IsOneBlock => Paragraphs is [{ Count: >= LongParagraph }];

    /// <summary>It says what came next far more often than what anything mattered.</summary>
    public bool IsStory =>
        Body.Count(l => l.Begins(Narrating) || l.Read.Tokens is [{ Time: not null }, ..]) > 2 + Body.Count(l => l.Says(Reasoning));

    /// <summary>Most of its paragraphs are single lines or items of a list.</summary>
    public bool AreNotes => Title.Exists(l => !l.IsQuestion && l.Says(Revising)) || HasManyFragments || IsMostlyItems;

    private bool HasManyFragments => Body.Count(l => !l.IsProse && !l.IsQuestion) is > 4 and var fragments && 3 * fragments >= Body.Count;

    private bool IsMostlyItems =>
        Body.Exists(l => !l.IsProse)
        && Paragraphs.Count(p => p.Count == 1 || !p[0].IsProse) is > 2 and var items
        && 3 * items >= 2 * Paragraphs.Count;

    private List<List<AnalysedEssaySentence>> Paragraphs => field ??= [.. Body.GroupBy(l => l.Paragraph, (_, same) => same.ToList())];

    private static bool Weighs(List<AnalysedEssaySentence> paragraph) => Weighing.Count(word => paragraph.Exists(l => l.Says([word]))) > 1;
}
