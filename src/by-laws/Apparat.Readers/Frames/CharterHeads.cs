namespace Apparat.Readers;

/// <summary>Head counts at the sizes that a scenario gives its bodies.</summary>
internal static class CharterHeads
{
    public static int SizeOf(Charter charter, OrganId body) => charter.SeatsOf(body).Sum(part => charter[part].Voters);

    /// <summary>The people that a quorum or a request takes on its first reading; null without a figure.</summary>
    public static Quantity? HeadsOf(RuleRow? row, Charter charter, OrganId body) =>
        row is { Readings: [{ Tests: [_, ..] tests }, ..] } && SizeOf(charter, body) is var size
            ? tests.Select(test => test.Required).MaxBy(count => count.Needed(size))!.At(size)
            : null;
}
