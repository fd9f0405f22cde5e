using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets a body add to its own agenda.</summary>
internal sealed class OpenAgendaRemedy : RemedyProposer
{
    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "INF003" => new(
                $"{point.The} may add an item to the agenda by a majority of the votes cast.",
                (null, new SetsAgenda(point.Body, [point.Body]))
            ),
            _ => null,
        };
}
