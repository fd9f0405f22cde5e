using System.Collections.Immutable;
using Apparat.English;
using Apparat.Importing;
using Apparat.Reviewing.Motions;

namespace Apparat.Reviewing.Comparing;

/// <summary>The notice and the votes that a proposal needs. Of the other steps, which only quote the rules, it names the clauses.</summary>
internal static class AdoptionNeeds
{
    public static ImmutableArray<string> Under(ScenarioDraft current, CancellationToken cancel)
    {
        var steps = AmendingSteps.Find(current, cancel).Where(step => step.Due != StepTiming.Reading).ToLookup(IsNoticeOrVote);
        var further = steps[false].SelectMany(step => step.Clauses).Select(clause => clause.Citation).Distinct().ToList();
        string[] rest = further is [] ? [] : [$"Check for further conditions in {Writing.List(further)}."];
        return [.. steps[true].Select(step => step.Text), .. rest];
    }

    private static bool IsNoticeOrVote(ProcedureStep step) =>
        step.Kind != StepKind.Other || step.Due == StepTiming.AtTheVote || !step.Periods.IsEmpty || step.Clauses.IsEmpty;
}
