namespace Apparat.Vocabulary;

/// <summary>The contender's position on an issue, by its number in the scenario.</summary>
[Sentence("position of each contender on issue {number}", Example = "position of each contender on issue 1")]
internal sealed record PositionOn(int Number) : Measure
{
    public override string Name => $"position_{Number}";

    public override string Unit => "position";

    public override (double Low, double High) Range => (-1, 1);

    public override string Meaning => "where the contender stands on the issue";

    public override string Source => "scenario";

    public override double Value(WorldView now, PersonId x) => Number is >= 1 and <= 3 ? now.Position(x, Number - 1) : 0;
}
