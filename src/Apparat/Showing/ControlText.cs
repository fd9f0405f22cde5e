using System.Text;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Meetings;
using Apparat.Rulebooks.Control;

namespace Apparat.Showing;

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
            Line(DocumentChange.Mark, "! ");
        if (answer.Chain is { } chain)
            _text.Append(ChainText.Of(chain, width)).Append("\nHow control could change\n");
        if (routes.FirstOrDefault()?.Text != answer.Headline)
            Line(answer.Headline);
        foreach (var route in routes)
        {
            var isSecond =
                answer.Routes.First(first => first.By == route.By) is { Days: not null } cheapest
                && routes.IndexOf(cheapest) < routes.IndexOf(route);
            var label =
                route.IsWarning ? "Warning: "
                : isSecond ? "Sooner: "
                : route.By == ControlGroup.Members && answer.Warning is not null ? "The members' way back: "
                : "";
            Paragraph(label + route.Text);
            foreach (var (index, step) in route.Steps.Index())
                Step(step, $"  {index + 1}. ", isDated: route.Days > 0);
        }
        if (answer.NoRoute.Length > 0)
            Paragraph(answer.NoRoute);
        foreach (var (index, fix) in answer.Fixes.Index())
        {
            List(
                index > 0 ? "Or at least:"
                    : fix.Changes is [_] ? "A tested fix:"
                    : "A tested fix, which takes all of these:",
                fix.Changes
            );
            Line(fix.Before, "  Before: ");
            Line(fix.After, "  After:  ");
        }
        if (!answer.NotCounted.IsEmpty)
            Paragraph("Not counted:");
        foreach (var power in answer.NotCounted)
            Step(power, "  - ", isDated: false);
        if (answer.Assumed.IsEmpty)
            return _text.ToString();
        List("Assumed:", answer.Assumed);
        Paragraph($"{answer.Basis} It shows what the rules allow, not what anybody plans. This is not legal advice.");
        return _text.ToString();
    }

    private void Step(ControlStep step, string mark, bool isDated)
    {
        var indent = new string(' ', mark.Length);
        Line($"{(isDated ? Invariant($"Day {step.Day:N0}: ") : "")}{step.Sentence} {step.Needs}".TrimEnd(), mark);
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
