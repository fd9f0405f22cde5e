namespace Apparat.Reviewing;

/// <summary>What a review says of control. A warning opens the review; anything else follows its points.</summary>
/// <param name="Answer">The whole answer.</param>
/// <param name="Paragraphs">What follows its headline. The first stands on the same line.</param>
/// <param name="Steps">The steps of the foremost route.</param>
internal sealed record ControlBrief(ControlAnswer Answer, ImmutableArray<string> Paragraphs, ImmutableArray<string> Steps)
{
    public bool IsWarning => Answer.Warning is not null;

    public string Opening => $"{Answer.Headline} {Paragraphs[0]}".TrimEnd();

    /// <summary>All its text, in paragraphs.</summary>
    public IEnumerable<string> Text => Paragraphs.Skip(1).Prepend(Opening);

    /// <summary>The paragraphs that do not repeat <see cref="Steps"/>.</summary>
    public IEnumerable<string> BesideSteps => Paragraphs.Skip(Answer.Routes.Any(route => route.Text == Answer.Headline) ? 1 : 0);

    /// <summary>Null while questions are open, unless a warning is settled already.</summary>
    public static ControlBrief? Of(ControlStudy? study)
    {
        if (study is null or { Missing: [_, ..], Warning: null })
            return null;
        var answer = study.Answer(_ => []);
        var notes = answer.Warning?.Steps.SelectMany(step => step.Conditions).Distinct() ?? [];
        var isDrawnAlready = answer.Routes.Any(route => route.Text == answer.Headline && route.FollowsChain);
        return new(
            answer,
            [
                isDrawnAlready ? "" : answer.Summary.FirstOrDefault(""),
                .. Labelled("Note", notes),
                .. answer.Summary.Skip(1),
                .. answer.Fixes.Take(1).Where(fix => !fix.BeyondChain.IsEmpty).Select(Tell),
                .. Labelled("Assumed", study.MainAssumptions),
            ],
            study.Foremost is { } route ? [.. answer.Routes[study.Routes.IndexOf(route)].Steps.Select(step => step.Sentence)] : []
        );
    }

    private static string Tell(ControlFix fix) =>
        $"{(fix.BeyondChain.Length < fix.Changes.Length ? "Add to the fix above" : "Tested fix")}: {string.Join(' ', fix.BeyondChain.Select(change => change.Sentence))} After that: {fix.After}";

    private static string[] Labelled(string label, IEnumerable<string> sentences) =>
        string.Join(' ', sentences) is [_, ..] text ? [$"{label}: {text}"] : [];
}
