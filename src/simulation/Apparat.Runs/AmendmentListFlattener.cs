namespace Apparat.Runs;

/// <summary>Combines and flattens lists of amendments.</summary>
internal static class AmendmentListFlattener
{
    /// <summary>Joined in order, without the empty ones and without nesting; null if nothing is left.</summary>
    public static Amendment? Join(IEnumerable<Amendment?> parts)
    {
        ImmutableArray<Amendment> all = [.. parts.SelectMany(Flat)];
        return all.Length switch
        {
            0 => null,
            1 => all[0],
            _ => new Together(all),
        };
    }

    /// <summary>The single amendments of a joined one, in order.</summary>
    public static IEnumerable<Amendment> Flat(Amendment? part) =>
        part switch
        {
            null => [],
            Together together => together.Parts.SelectMany(Flat),
            _ => [part],
        };
}
