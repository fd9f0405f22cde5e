namespace Apparat.Files;

/// <summary>The largest file that is read. A larger one is refused whole.</summary>
internal sealed record TableLimits(int Bytes, int Rows, int Cells, string Purpose, string Repair)
{
    public static TableLimits OfVotes { get; } =
        new(128 << 20, 10_000_000, 40_000_000, "a recount reads", "Split the votes by period, into several folders.");

    public static TableLimits OfPeople { get; } =
        new(64 << 20, 500_000, 20_000_000, "Apparat reads of a list of people", "Save only the rows and columns that count.");

    /// <summary>For what a workbook holds once it is unpacked.</summary>
    public long UnpackedBytes => 3L * Bytes;
}
