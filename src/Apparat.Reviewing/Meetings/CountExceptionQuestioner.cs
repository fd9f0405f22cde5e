using Apparat.Reviewing.Asking;

namespace Apparat.Reviewing.Meetings;

/// <summary>Puts the exceptions of the rules that a count uses to the user, as far as they could change its result.</summary>
internal sealed class CountExceptionQuestioner(MeetingForm form)
{
    /// <summary>What a rule asks for, or what holds in its place by the user's answer.</summary>
    public Threshold Settle(ThresholdRule rule) =>
        InForce(rule).LastOrDefault(exception => Applies(exception) == true && exception.Instead is not null)?.Instead ?? rule.Usual;

    /// <summary>A count with the exceptions of one of its rules.</summary>
    /// <param name="count">The count.</param>
    /// <param name="rule">The rule.</param>
    /// <param name="countBy">Counts again with another threshold in its place.</param>
    public CountView Check(CountView count, ThresholdRule rule, Func<Threshold, CountView> countBy)
    {
        foreach (var exception in InForce(rule))
        {
            var view = Show(exception);
            if (exception.Outcome is { } outcome)
                count = Defeat(count, view, outcome);
            else if (exception.Instead is not { } instead)
                count = Qualify(count, view);
            else if (view.Applies is not null)
                count = count with { Exceptions = [.. count.Exceptions, view] };
            else if (countBy(instead) is var other && Differ(count, other))
                count = Withhold(
                    count,
                    view,
                    $"That depends on a question. {Ask(view)}",
                    [$"If so: {other.Text}", $"If not: {count.Text}"]
                );
        }
        return count;
    }

    /// <summary>The same for the rule on ties, which has no figure.</summary>
    public CountView CheckTie(CountView count, TieRule rule) => rule.Exceptions.Select(Show).Aggregate(count, Qualify);

    // Once another way to a decision is chosen, its exceptions replace those of the first way.
    private RuleException[] InForce(ThresholdRule rule) =>
        Array.Find(rule.Exceptions, exception => exception.OfOtherWay is not null && Applies(exception) == true) is { } chosen
            ? [chosen, .. chosen.OfOtherWay!]
            : rule.Exceptions;

    private bool? Applies(RuleException exception) =>
        form.Exceptions?.LastOrDefault(given => given.Id.Equals(exception.Id, StringComparison.OrdinalIgnoreCase))?.Applies;

    private ExceptionView Show(RuleException exception) => new(exception.Id, exception.Question, exception.Clauses, Applies(exception));

    private static bool Differ(CountView one, CountView other) =>
        one.Verdict != CountVerdict.Open
        && (one.Verdict != other.Verdict || !one.Elected.SequenceEqual(other.Elected, StringComparer.Ordinal));

    // A motion that has failed anyway needs no question about a further way to fail.
    private static CountView Defeat(CountView count, ExceptionView view, CountVerdict outcome)
    {
        if (
            count.Verdict == CountVerdict.NoQuorum
            || (outcome == CountVerdict.Lost && count.Verdict is CountVerdict.Lost or CountVerdict.NobodyElected)
        )
            return count;
        var result = outcome == CountVerdict.Lost ? "Lost, whatever the votes" : "There is no quorum";
        return view.Applies == true
            ? new(outcome, $"{result}, since the answer to this is yes: {Ask(view)}", count.Sums)
            {
                Exceptions = [.. count.Exceptions, view],
            }
            : Qualify(count, view);
    }

    // Nobody can tell whether an exception without a figure matters, so the verdict stands with its question.
    private static CountView Qualify(CountView count, ExceptionView view) =>
        view.Applies switch
        {
            _ when count.Verdict == CountVerdict.Open => count,
            true => Withhold(count, view, $"The usual rule does not hold in this case. Read the clause{Excerpt.Cite(view.Clauses)}.", []),
            false => count with { Exceptions = [.. count.Exceptions, view] },
            null => count with
            {
                Text =
                    $"{count.Text} {(count.Exceptions.Any(one => one.Applies is null) ? "Or to this" : "That holds unless the answer to this is yes")}: {Ask(view)}",
                Minutes = count.Minutes.Length > 0 ? $"{count.Minutes} [Not settled: {view.Question}]" : "",
                Exceptions = [.. count.Exceptions, view],
            },
        };

    private static CountView Withhold(CountView count, ExceptionView view, string text, string[] sums) =>
        new(CountVerdict.Open, text, sums) { Exceptions = [.. count.Exceptions, view] };

    private static string Ask(ExceptionView view) => view.Question + Excerpt.Cite(view.Clauses);
}
