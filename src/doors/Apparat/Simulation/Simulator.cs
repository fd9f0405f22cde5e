namespace Apparat;

/// <summary>What a door lends to a request that may need runs.</summary>
/// <param name="Runner">Gives what simulates them. It is not called if nothing is simulated, and it may refuse.</param>
internal sealed record Simulator(Func<IEnsembleRunner> Runner)
{
    public IProgress<EnsembleProgress>? Progress { get; init; }

    /// <summary>Gets the notices for the user, such as that saved results are out of date.</summary>
    public Action<string> Tell { get; init; } = _ => { };
}
