namespace Apparat.Runs;

/// <summary>
/// A study plans runs and reads their results, but simulates nothing itself. One-shot and adaptive studies have the same shape.
/// </summary>
internal interface IStudy<TAnswer>
{
    /// <summary>What is still to be run; nothing when the question can be answered.</summary>
    IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar);

    /// <summary>
    /// Reads the answer from the runs there are. Pure: the same tables give the same answer; runs that are missing only widen it.
    /// </summary>
    TAnswer Read(EnsembleSet ensembles);
}
