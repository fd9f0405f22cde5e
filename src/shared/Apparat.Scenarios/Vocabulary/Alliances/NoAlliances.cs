namespace Apparat.Vocabulary;

/// <summary>Nobody joins forces, and people judge a threat only by the number of supporters.</summary>
[Sentence("there are no alliances", Example = "there are no alliances")]
internal sealed record NoAlliances : Threats
{
    public override Parameter Visibility { get; init; } = new("no_visibility", new Fixed(0), "share", "no visibility bias", "declared");

    public override void Sides(Rivalry now, Span<sbyte> side) => side.Clear();
}
