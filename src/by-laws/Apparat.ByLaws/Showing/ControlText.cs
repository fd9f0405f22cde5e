using System.Text;

namespace Apparat.ByLaws;

/// <summary>The answer of <c>control</c> for people: the headline, each route step by step, the fixes, and what it rests on.</summary>
internal sealed class ControlText(int width, bool withQuotes)
{
    private readonly StringBuilder _text = new();

    public static string Of(ControlAnswer answer, int width, bool withQuotes) => new ControlText(width, withQuotes).Write(answer);

    private string Write(ControlAnswer answer)
    {
        var routes = answer
            .Routes.OrderBy(route => (route.Text != answer.Headline, !route.IsWarning, route.By != ControlGroup.Members))
            .ToList();
        if (answer.Change is not null)
            Line(answer.Change.Notice, "! ");
        if (answer.Chain is { } chain)
            _text.Append(ChainText.Of(chain, width)).Append(ReviewText.RoutesHeading);
        if (answer.Chain?.Question is not null && routes is not [])
            Line("Your answer to the question above may change these routes.");
        if (routes.FirstOrDefault()?.Text != answer.Headline)
            Line(answer.Headline);
        foreach (var route in routes)
        {
            var isSecond =
                answer.Routes.First(first => first.By == route.By) is var cheapest
                && route.Days < (cheapest.Days ?? int.MaxValue)
                && routes.IndexOf(cheapest) < routes.IndexOf(route);
            var label =
                route.IsWarning ? "Warning: "
                : isSecond ? "Sooner: "
                : route.By == ControlGroup.Members && answer.Warning is not null ? "The members' way back: "
                : "";
            Paragraph(label + route.Text);
            Steps(route, isDrawn: route is { FollowsChain: true, Days: 0 } && answer.Chain is not null);
        }
        if (answer.NoRoute.Length > 0)
            Paragraph(answer.NoRoute);
        foreach (var (index, fix) in answer.Fixes.Index())
        {
            List(index > 0 ? "Or at least:" : HeadingOf(fix), fix.BeyondChain.Select(change => change.Sentence));
            Line(fix.Before, "  Before: ");
            Line(fix.After, "  After:  ");
        }
        if (!answer.NotCounted.IsEmpty)
            Paragraph("Not counted:");
        foreach (var power in answer.NotCounted)
            Step(power, "  - ");
        if (answer.Assumed.IsEmpty)
            return _text.ToString();
        List("Assumed:", answer.Assumed);
        var basis = answer.Basis == answer.Chain?.Basis ? "" : answer.Basis;
        Paragraph($"{basis} The routes show what the rules allow, not what anybody plans. This is not legal advice.".TrimStart());
        return _text.ToString();
    }

    private static string HeadingOf(ControlFix fix) =>
        fix.BeyondChain.IsEmpty ? "With the fix above:"
        : fix.BeyondChain.Length < fix.Changes.Length ? "The fix above leaves a route open. Add this:"
        : fix.Changes is [_] ? "A tested fix:"
        : "A tested fix, which takes all of these:";

    private void Steps(ControlRoute route, bool isDrawn)
    {
        if (isDrawn && route.Steps.All(step => step.Conditions.IsEmpty))
        {
            Line("The arrows drawn above are enough for that.", "  ");
            return;
        }
        foreach (var (index, step) in route.Steps.Index())
            Step(step, $"  {index + 1}. ");
    }

    private void Step(ControlStep step, string mark)
    {
        var indent = new string(' ', mark.Length);
        Line($"{(step.When.Length > 0 ? $"{step.When}: " : "")}{step.Sentence} {step.Needs}".TrimEnd(), mark);
        foreach (var condition in step.Conditions)
            Line(condition, $"{indent}Note: ");
        foreach (var clause in withQuotes ? step.Clauses : [])
            Line(clause.WithCitation, $"{indent}> ");
    }

    private void List(string heading, IEnumerable<string> items)
    {
        Paragraph(heading);
        foreach (var item in items)
            Line(item, "  - ");
    }

    private void Paragraph(string text)
    {
        _text.Append(_text.Length > 0 ? "\n" : "");
        Line(text);
    }

    private void Line(string text, string first = "") => Writing.Wrap(_text, text, width, first, new(' ', first.Length));
}
