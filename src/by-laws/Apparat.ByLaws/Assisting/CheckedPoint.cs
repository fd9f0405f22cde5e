namespace Apparat.ByLaws;

/// <summary>An assistant's words, with the places of the figures that nothing bears out.</summary>
internal sealed record TextWithFlaggedFigures(string Text, List<Range> Marks);

/// <summary>A weak point as the assistant tells it, after the checks. The document must have its quotations.</summary>
internal sealed class CheckedPoint
{
    public CheckedPoint(QuotableDocument document, ToolArguments given)
    {
        var facts = given.Part("facts");
        if (given.Has("facts") && given.Parts("tests") is [])
            throw given.Wrong("tests", "facts count only with a test. Add one, or leave the facts out.");
        Count = given.Parts("tests") is [] ? null : new(document, given);
        (Severity, Fix) = (given.Text("severity")!, given.Text("fix"));
        Quotations =
        [
            .. given.Texts("quotes").Select(words => document.Find(words)!),
            .. Count?.Tests.Select(test => test.Test.Quotation) ?? [],
        ];
        Facts = [.. facts.Keys.Except(["holidays"]).Select(fact => $"{fact.Replace('_', ' ')} {facts.Text(fact)}")];
        Notes = Count is null ? [] : [.. Count.Rivals, .. CountTool.Warnings(Count), .. CountTool.Assumed(Count, facts)];
        // A sum on a figure that is in doubt bears nothing out.
        var sums =
            Count?.Tests.All(test => test.Doubt is null) == true
                ? [Count.Verdict ?? "", .. Count.Tests.Select(test => test.Sum), .. Count.Rivals]
                : Array.Empty<string>();

        (Title, Story) = (Mark("title"), Mark("story"));

        TextWithFlaggedFigures Mark(string key) =>
            new(given.Text(key)!, UnsupportedFigureFinder.Unsupported(given.Text(key)!, Quotations, [.. Facts, .. sums], document));
    }

    public string Severity { get; }

    public TextWithFlaggedFigures Title { get; }

    public TextWithFlaggedFigures Story { get; }

    /// <summary>A proposal, so its figures are not looked for.</summary>
    public string? Fix { get; }

    public FoundQuotation[] Quotations { get; }

    public QuotedRuleEvaluation? Count { get; }

    /// <summary>The numbers that the assistant supplied.</summary>
    public string[] Facts { get; }

    /// <summary>What limits the count.</summary>
    public string[] Notes { get; }

    /// <summary>All that is only the assistant's reading, a sentence each.</summary>
    public IEnumerable<string> Doubts
    {
        get
        {
            if (Quotations is [])
                yield return "This point has no quotation, so nothing was checked.";
            if (
                new[] { Title, Story }.SelectMany(part => part.Marks.Select(mark => part.Text[mark])).Distinct().ToList() is [_, ..] figures
            )
                yield return $"No quotation or checked sum bears out {Writing.List(figures, "or")}.";
            var tests = Count?.Tests.Select(test => test.Doubt) ?? [];
            foreach (
                var doubt in Quotations.Select(quotation => quotation.Doubt ?? quotation.CutShort).Concat(tests).OfType<string>().Distinct()
            )
                yield return doubt;
        }
    }
}
