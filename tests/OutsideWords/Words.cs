using System.Collections.Immutable;
using Apparat.Model;
using Apparat.Model.Effects;

namespace OutsideWords;

/// <summary>The member who has the most esteem in a body takes a seat: a rule that Apparat does not have.</summary>
[Sentence("the best known member of {body} takes {targets}", Example = "the best known member of Board takes Chair")]
public sealed record BestKnown(OrganId Body, ImmutableArray<OrganId> Targets) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => Targets;
    public override ImmutableArray<Reference> References => [new("seats stay empty")];

    public override IEnumerable<IEffect> Effects() => [new CustomChoice(Choose)];

    private PersonId Choose(Ballot ballot, Seat seat)
    {
        var best = PersonId.None;
        foreach (var person in ballot.Now.Holders(Body))
        {
            if (!person.IsNone && (best.IsNone || ballot.Now.EsteemOf(person) > ballot.Now.EsteemOf(best)))
                best = person;
        }
        return best;
    }
}

/// <summary>Whether a contender sits in a body: a measure that Apparat does not have under this name.</summary>
[Sentence("presence of each contender in {organ}", Example = "presence of each contender in Board")]
public sealed record Presence(OrganId Organ) : Measure
{
    public override string Name => "presence_in";
    public override string Unit => "seats";
    public override (double Low, double High) Range => (0, 1);
    public override string Meaning => "whether the contender sits there";
    public override string Source => "declared";

    public override double Value(WorldView now, PersonId x)
    {
        ArgumentNullException.ThrowIfNull(now);
        return now.Sits(x, Organ) ? 1 : 0;
    }
}
