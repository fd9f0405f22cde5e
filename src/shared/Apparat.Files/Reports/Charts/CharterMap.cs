namespace Apparat.Files;

/// <summary>An organ on the map of a charter.</summary>
/// <param name="Note">A second, smaller line; empty for none.</param>
/// <param name="IsOffice">Whether it is the office asked about, or the body it heads.</param>
/// <param name="InCircle">Whether a closed circle through the office passes through it.</param>
internal sealed record MapOrgan(string Name, string Note = "", bool IsOffice = false, bool InCircle = false);

/// <summary>A power of one body over another, on the map.</summary>
/// <param name="From">Who has it.</param>
/// <param name="To">On whom.</param>
/// <param name="Does">What it does, for example "fills".</param>
/// <param name="By">By which clauses.</param>
/// <param name="OfOffice">Whether it is a power of the office asked about.</param>
/// <param name="InCircle">Whether it is part of a closed circle through the office.</param>
internal sealed record Arrow(string From, string To, string Does, string By, bool OfOffice, bool InCircle);

/// <summary>Who fills whose seats, tier by tier: what the statute builds goes up, what the office does bends back down.</summary>
/// <param name="Arrows">The holds.</param>
internal sealed record CharterMap(ImmutableArray<MapOrgan> Organs, ImmutableArray<Arrow> Arrows) : Chart
{
    public override Table Data =>
        new(
            Title,
            [new("who"), new("does what"), new("to whom"), new("by clause"), new("power of the office"), new("in a selection loop")],
            [.. Arrows.Select(a => Cell.Row(a.From, a.Does, a.To, a.By, a.OfOffice ? "yes" : "", a.InCircle ? "yes" : ""))]
        );

    internal override void Draw(SvgCanvas picture) => new MapDrawing(this, picture).Draw();
}
