namespace Apparat.Training;

/// <summary>Prints how well answers agree with their labels, in %.</summary>
internal static class ScoreTable
{
    public static void Write(IReadOnlyList<LabelledDocument> documents, QuestionReading[][] answers, TextWriter output)
    {
        var all = documents
            .Zip(answers, (document, own) =>
                document.Labels.Zip(own).Where(a => a.First is not null).Select(a => new Judged(a.First!, a.Second))
            )
            .SelectMany(own => own)
            .ToLookup(a => a.Reading.Question);
        var unusual = all.SelectMany(Unusual).ToHashSet();
        output.WriteLine($"{"", -24}{"stated", 8}{"right", 8}{"unusual", 8}{"clause", 8}{"silence", 8}{"sure", 8}{"wrong", 8}");
        foreach (var question in RuleQuestion.All)
            Line(question.Id, [.. all[question]]);
        Line("the first twenty", [.. RuleQuestion.All.Take(RuleQuestion.Main).SelectMany(question => all[question])]);
        Line("the others", [.. RuleQuestion.All.Skip(RuleQuestion.Main).SelectMany(question => all[question])]);

        void Line(string name, Judged[] judged)
        {
            var stated = Array.FindAll(judged, a => a.Label.IsStated);
            string[] shares =
            [
                Share(stated, a => a.IsRight),
                Share(stated.Where(unusual.Contains), a => a.IsRight),
                Share(stated, a => a.Reading.Sentences.Take(3).Intersect(a.Label.Sentences).Any()),
                Share(judged.Except(stated), a => a.IsRight),
                Share(judged, a => a.Reading.IsSure),
                Share(judged.Where(a => a.Reading.IsSure), a => !a.IsRight),
            ];
            output.WriteLine($"{name, -24}{stated.Length, 8}{string.Concat(shares)}");
        }
    }

    private static IEnumerable<Judged> Unusual(IEnumerable<Judged> judged)
    {
        var stated = judged.Where(a => a.Label.IsStated).ToList();
        var commonest = stated.CountBy(a => a.Label.Answers[0]).OrderByDescending(a => a.Value).FirstOrDefault().Key;
        return stated.Where(a => !a.Label.Answers.Contains(commonest));
    }

    private static string Share(IEnumerable<Judged> judged, Func<Judged, bool> holds) =>
        judged.Any() ? FormattableString.Invariant($"{judged.Average(a => holds(a) ? 100.0 : 0), 8:F1}") : $"{"-", 8}";

    private sealed record Judged(Label Label, QuestionReading Reading)
    {
        public bool IsRight => Label.Answers.Contains(Reading.Best.Answer);
    }
}
