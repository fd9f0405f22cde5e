using Apparat.English;
using Apparat.Linting;
using Apparat.Model;
using Apparat.Takeovers;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The two sentences that open a review: who chooses and removes the governing body, and who can change the rules.</summary>
internal static class WhoControls
{
    public static string Of(ReviewContext rules)
    {
        if (rules.Scenario.Checks is { IsLittleUnderstood: true })
            return "";
        var board =
            rules.IsDocument ? rules.Premises.Claims.Board
            : rules.Members is { } members ? rules.ElectedBy(members)
            : null;
        return board is { } body ? $"{Choosing(rules, body)} {Amending(rules)}" : Amending(rules);
    }

    private static string Choosing(ReviewContext rules, OrganId board)
    {
        var the = rules.The(board);
        var elections = rules
            .Elections(board)
            .Where(e => rules.Rule(e.Provision) is not FillsVacancies)
            .DistinctBy(e => e.Holder)
            .OrderBy(e => !rules.AreMembers(e.Holder))
            .Take(2)
            .ToList();
        if (elections.Count == 0)
            return $"Apparat could not tell who chooses {the}.";
        var seats = rules.Sure.Size(board) is > 1 and var size ? $" ({size} seats)" : "";
        var who = Writing.List(elections.Select(e => e.Holder == board ? "its own members" : rules.The(e.Holder)));
        var removal = rules.Members is { } members
            ? rules.Charter.JudgedBy(members).FirstOrDefault(e => e.Hold == Hold.Remove && rules.IsWithin(e.Held, board))
            : null;
        var removes =
            removal is not null && rules.Sure.MajorityOf(removal.Holder, removal.Provision) is { } majority
                ? $"; to remove one of them takes {Prose.Of(majority)}"
                : "";
        var (isPlural, isSure) = (
            Inflection.IsPlural(rules[board].Name),
            rules.Premises.IsAssured(elections[0].Provision, board, Basis.Power) && rules.Source.Sheet?.BearsOut(rules[board].Name) != false
        );
        var verb = isSure ? (isPlural ? "are" : "is") : (isPlural ? "seem to be" : "seems to be");
        return Writing.Capital($"{the}{seats} {verb} chosen by {who}{removes}.");
    }

    private static string Amending(ReviewContext rules)
    {
        var ways = rules
            .Charter.Norms<AmendmentNorm>()
            .Where(way => way.Norm.By is not null)
            .DistinctBy(way => rules.Charter.Graph.WhoMeets(way.Norm.By!.Value))
            .Take(2)
            .ToList();
        if (ways.Count == 0)
            return "Apparat could not tell who can change the rules.";
        var who = ways.Select(way =>
            rules.The(way.Norm.By!.Value)
            + (
                rules.Sure.MajorityOf(way.Norm.By.Value, way.Name) is { } majority
                    ? $" (with {Prose.Of(majority).Replace("all members", "all of them", StringComparison.Ordinal)})"
                    : ""
            )
            + (way.Norm.ConfirmedBy is { } other ? $" together with {rules.The(other)}" : "")
        );
        var isSure = ways.TrueForAll(way => rules.Premises.IsAssured(way.Name, way.Norm.By!.Value, Basis.Power));
        return $"{(isSure ? "The" : "It seems that the")} rules can be changed by {Writing.List(who, "or")}.";
    }
}
