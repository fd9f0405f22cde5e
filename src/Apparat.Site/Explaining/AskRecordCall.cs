using Apparat.Analysis;
using Apparat.Model;
using Apparat.Reporting.Cards;

namespace Apparat.Site.Explaining;

/// <summary>Check a statement or answer a question from the record, as <c>apparat claims --ask</c> does.</summary>
internal sealed record AskRecordCall(string Scenario, string Line) : ScenarioCall(Scenario)
{
    public static Claims ClaimsOf(LoadedScenario open) => open.Kept(o => Claims.Load(o.Folder!, o.Read!));

    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        var answer = ClaimsOf(open).Ask(Line);
        var citing = new FactCitationWording(open.Scenario, inFull: true);
        var groups = Groups(answer).Select(g => new FactGroup(g.Heading, [.. g.Facts.Select(citing.Of)])).Where(g => g.Facts.Length > 0);
        var says = answer switch
        {
            { IsOpenQuestion: true, Verdict: Verdict.Supported } => "The record says",
            { Verdict: null or Verdict.NotInTheRecord } => "Apparat cannot answer this from its record",
            _ => FactCitationWording.Of(answer.Verdict.Value),
        };
        return new() { AskRecord = new($"{answer.Verdict ?? Verdict.NotInTheRecord}", says, [.. groups]) };
    }

    public static IEnumerable<(string Heading, IEnumerable<RecordedFact> Facts)> Groups(Answer answer)
    {
        if (answer.Judged is { } judged && judged.Verdict == answer.Verdict)
        {
            yield return (answer.IsOpenQuestion ? "Facts" : "For it", judged.For);
            yield return ("Against it", judged.Against);
        }
        else if (answer.Matches.FirstOrDefault(m => m.IsMeant) is { Claim: var claim })
        {
            foreach (var reading in claim.Readings)
            {
                var meant = $"\"{claim.Claim.Words}\"{(reading.Name.Length > 0 ? $" ({reading.Name})" : "")}";
                yield return ($"For {meant}", reading.For);
                yield return ($"Against {meant}", reading.Against);
            }
        }
        yield return ("The nearest facts", answer.Nearest);
    }
}

internal sealed record RecordAnswer(string Verdict, string Says, FactGroup[] Groups);

internal sealed record FactGroup(string Heading, Passage[] Facts);
