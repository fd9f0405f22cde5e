using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Asking;

/// <summary>Finds what a clause says beside its figure that could change a count.</summary>
internal static class Provisos
{
    private static readonly (string Cue, Purpose Purpose, string Words)[] Kinds =
    [
        ("by-size", Purpose.Quorum, "another figure for another size"),
        ("certain-people", Purpose.Quorum, "who must be among them"),
        ("ceiling", Purpose.Quorum, "an upper limit"),
        ("twice", Purpose.Vote, "a second vote"),
        ("consent", Purpose.Vote, "the consent of others"),
    ];

    /// <summary>The conditions and exceptions of its sentence, and a next sentence that limits it, in the document's words.</summary>
    public static IEnumerable<string> Quote(StatedFigure figure, RuleIndex rules)
    {
        var counted = rules.Requirements.Where(r => r.Source == figure.Source && r.Purpose == Purpose.Quorum).Append(figure);
        var own = ClauseDetails
            .FindConditions(figure.Source.Passage.Tokens)
            // In "if two thirds agree" the condition is the figure itself. A quorum has its own test.
            .Where(words => !counted.Any(one => Has(Provision.Tokens(words), one)));
        var next = rules
            .Around(figure.Source, 1)
            .Where(p => p.Index > figure.Source.Index && PhraseList.Meetings.StartOf("goes-on", p.Stems) == 0)
            .Select(p => p.Sentence.Text);
        return own.Concat(next).Where(words => !IsHarmless(words));
    }

    /// <summary>The same in quotation marks, and what else the sentence asks for.</summary>
    public static IEnumerable<string> Describe(StatedFigure figure, RuleIndex rules) =>
        Quote(figure, rules)
            .Select(words => $"“{words}”")
            .Concat(
                Kinds
                    .Where(kind =>
                        (figure as Requirement)?.Purpose == kind.Purpose
                        && figure.Source.Cues.Union(PhraseList.Meetings.NamesIn(figure.Source.Stems)).Contains(kind.Cue)
                    )
                    .Select(kind => kind.Words)
            );

    /// <summary>Whether a proviso could turn a verdict. One that only leaves out other matters cannot, and a hurdle cannot turn a no.</summary>
    public static bool MayApply(string words, Inquiry asked, bool isYes)
    {
        var stems = Stemming.Split(words);
        var matters = PhraseList.Subjects.NamesIn(stems, everyday: false).Intersect(Matters.All).ToList();
        return PhraseList.Meetings.NamesIn(stems).Contains("excepts") ? matters.Count == 0 || asked.Subjects.Overlaps(matters) : isYes;
    }

    private static bool Has(Token[] tokens, StatedFigure figure) =>
        tokens
            .Where(
                (token, at) =>
                    figure is NoticePeriod period ? Span.In(tokens, at) == period.Least : token.Count?.Spelling == figure.AsAnswer
            )
            .Any();

    private static bool IsHarmless(string words) =>
        PhraseList.Meetings.NamesIn(Stemming.Split(words)).Contains("harmless")
        && !Array.Exists(Provision.Tokens(words), token => token.Count?.Amount.IsShare == true);
}
