namespace Apparat.Reviewing;

/// <summary>How much of a review a finding gets.</summary>
internal enum Grade
{
    /// <summary>It is no weak point for the people under these rules.</summary>
    None,

    /// <summary>Most by-laws have it, so it gets one sentence of the closing paragraph.</summary>
    Common,
    Note,
    Warning,
    Error,
}

/// <summary>The grounds of a <see cref="WeakPoint"/>: a finding, with the bodies and the rows that it is about.</summary>
/// <param name="Key">Its lint rule and its body or subject, as saved answers have them.</param>
/// <param name="Kind">Its words.</param>
/// <param name="Body">The body at risk.</param>
/// <param name="Findings">All that have this key, the main one first.</param>
internal sealed record Point(string Key, PointKind Kind, OrganId Body, ImmutableArray<Finding> Findings)
{
    public Grade Grade { get; init; } = Grade.Warning;

    /// <summary>Who can make use of it, as a sentence names them.</summary>
    public string Actor { get; init; } = "those in office";

    /// <summary>The provisions of the scenario that it follows from, its cause first. Empty if the linter did not find it.</summary>
    public ImmutableArray<string> Provisions { get; init; } = [];

    /// <summary>The rows that it rests on, that of its cause first.</summary>
    public ImmutableArray<Row> Rows { get; init; } = [];

    public ImmutableArray<QuotedClause> Clauses { get; init; } = [];

    /// <summary>Whether it holds whatever its rows leave open, as after a person's yes.</summary>
    public bool IsSettled { get; init; }

    /// <summary>Whether nearly every such organisation has it. It counts, but is never among the points shown.</summary>
    public bool IsUsual { get; init; }

    /// <summary>Whether the opening of the review tells it, as the chain or as a route to control.</summary>
    public bool IsInOpening { get; init; }

    /// <summary>That route; null for any other point.</summary>
    public ControlRoute? Route { get; init; }

    public Finding Finding => Findings[0];

    public string Rule => Finding.Rule.Id;

    public Severity Severity =>
        Grade switch
        {
            Grade.Error => Severity.Error,
            Grade.Warning => Severity.Warning,
            _ => Severity.Note,
        };

    public bool IsCommon => Grade == Grade.Common;

    /// <summary>Those whose consent its cause may need, as their sentence names them; null if it names nobody.</summary>
    public string? Approver => Rows.Take(1).SelectMany(cause => cause.Conditions).FirstOrDefault(one => one.Approver.Length > 0)?.Approver;

    /// <summary>The rows that make it a question.</summary>
    public List<Row> Guesses => IsSettled ? [] : [.. Rows.Where(row => row.Trust < Trust.Sure)];

    /// <summary>That of its weakest row. Only its own quotation can leave it unsupported.</summary>
    public Trust Trust =>
        IsSettled ? Trust.Sure
        : Rows.Where((row, at) => at == 0 || row is Doubt).Any(row => row.Trust == Trust.Unsupported) ? Trust.Unsupported
        : Rows.Select(row => row.IsSure ? row.Trust : Trust.Guess).DefaultIfEmpty(Trust.Sure).Min();

    public bool IsQuestion => Trust < Trust.Sure;

    public bool IsWeakPoint => !IsCommon && !IsQuestion;

    /// <summary>A point that the linter did not find. Its finding is made from its sentences.</summary>
    public static Point Of(ReviewContext rules, string key, PointKind kind, OrganId body, IEnumerable<string> sentenceIds)
    {
        var sentences = rules.Document.Find(sentenceIds).ToList();
        var finding = new Finding
        {
            Rule = CharterLinter.Rules.First(rule => key.StartsWith(rule.Id, StringComparison.Ordinal)),
            Severity = Severity.Warning,
            Message = "",
            Organs = [rules[body].Name],
            Evidence =
            [
                .. from sentence in sentences
                join clause in rules.Scenario.Charter.Clauses on sentence.Id equals clause.Id.Text
                select new Evidence(sentence.Id, clause.Id, sentence.Text, clause.Span),
            ],
        };
        if (finding.Evidence.IsEmpty)
            finding = finding with { Evidence = [new("saved answer", null, "a rule that you confirmed", SourceSpan.Nowhere)] };
        return new(key, kind, body, [finding]) { Clauses = [.. sentences.Select(rules.Document.Quote)] };
    }

    public bool Overlaps(Point other) => Key == other.Key || (Rule == other.Rule && Finding.Organs.Any(other.Finding.Organs.Contains));
}
