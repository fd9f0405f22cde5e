namespace Apparat.Runs;

/// <summary>A result folder that cannot be written, read or joined, with what to do instead.</summary>
/// <param name="message">What is wrong and what to do.</param>
/// <param name="damaged">True if a file in it is bad; false if what was asked for cannot be done.</param>
internal sealed class ResultException(string message, bool damaged = false) : Exception(message)
{
    /// <summary>True if a file in it is bad; false if what was asked for cannot be done.</summary>
    public bool Damaged { get; } = damaged;
}

/// <summary>The runs finished, but their results could not be written, for example on a full disk. Earlier results are untouched.</summary>
/// <param name="summary">What came of it.</param>
/// <param name="folder">Where the results should have gone.</param>
/// <param name="why">What stood in the way.</param>
internal sealed class ResultsLostException(RunSummary summary, string folder, Exception why)
    : IOException($"{folder} could not be written: {WholeFile.Reason(why)}", why)
{
    /// <summary>What came of it.</summary>
    public RunSummary Summary { get; } = summary;
}
