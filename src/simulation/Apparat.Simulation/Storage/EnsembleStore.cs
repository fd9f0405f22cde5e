using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text;

namespace Apparat.Simulation;

/// <summary>
/// Ensembles kept in a folder, found by what was run and by the program that ran it: another build never reads what this one wrote. It is a
/// cache: a file that is damaged counts as not there, and those unused for longest go when it outgrows its size.
/// </summary>
/// <param name="folder">Where the files lie; made when first written to.</param>
/// <param name="words">Assemblies whose code decides what a run does besides the engine's own: those of the vocabulary.</param>
internal sealed class EnsembleStore(string folder, params Assembly[] words)
{
    private const uint Magic = 0x32455041;
    private readonly SealedCache _cache = new(folder, ".ensemble");
    private readonly string _code = string.Concat(
        words
            .Concat([typeof(EnsembleStore).Assembly, typeof(Scenario).Assembly])
            .Select(a => a.ManifestModule.ModuleVersionId.ToString("N"))
            .Order(StringComparer.Ordinal)
    );

    private long? _size;

    /// <summary>Where the files lie.</summary>
    public string Folder => folder;

    /// <summary>The most bytes it keeps.</summary>
    public long Limit { get; init; } = 2L << 30;

    /// <summary>How many tables it has, and their bytes.</summary>
    public (int Count, long Bytes) Size
    {
        get
        {
            var files = _cache.ListFiles();
            return (files.Length, files.Sum(f => f.Length));
        }
    }

    /// <summary>
    /// The stored table of a plan, or of the same plan with everything watched; null if there is none that can be read. One in which less
    /// was watched is not of this plan.
    /// </summary>
    public Ensemble? Find(EnsemblePlan plan) => Stored(plan) ?? (plan.Watched.Covers(Watched.All) ? null : Stored(WatchingAll(plan)));

    /// <summary>Whether there is a file for a plan; it may still turn out to be damaged.</summary>
    internal bool Has(EnsemblePlan plan) => _cache.Has(NameOf(plan)) || _cache.Has(NameOf(WatchingAll(plan)));

    private static EnsemblePlan WatchingAll(EnsemblePlan plan) => plan with { Watched = plan.Watched.And(Watched.All) };

    private Ensemble? Stored(EnsemblePlan plan) => _cache.Read(NameOf(plan), _code, stream => Read(plan, stream));

    /// <summary>Stores a finished table; one that was cancelled is not kept.</summary>
    /// <exception cref="IOException">The folder cannot be written to.</exception>
    public void Keep(Ensemble ensemble)
    {
        if (!ensemble.IsComplete)
            return;
        _size = (_size ?? Size.Bytes) + _cache.Write(NameOf(ensemble.Plan), _code, stream => Write(ensemble, stream));
        if (_size <= Limit)
            return;
        // Down to half of what may be, so that it is not done for every table.
        _cache.Prune(Limit / 2, file => file.Length);
        _size = null;
    }

    /// <summary>Removes every table; other files in the folder stay.</summary>
    /// <exception cref="IOException">The folder cannot be written to.</exception>
    public void Clear()
    {
        _cache.Clear();
        _size = null;
    }

    private string NameOf(EnsemblePlan plan) => $"{KeyOf(plan)}";

    /// <summary>What identifies the results of a plan: plans with one key give one table.</summary>
    public Fingerprint KeyOf(EnsemblePlan plan)
    {
        var key = new StringBuilder(_code);
        key.Append('|').Append(plan.Scenario.Name).Append('|').Append(plan.Scenario.Digest).Append('|').Append(plan.WorldName);
        key.Append('|').Append(plan.Scenario.ReplayUntil?.DayNumber);
        key.Append('|').Append(plan.Watched.Key).Append('|').Append(plan.Seed.ToString(CultureInfo.InvariantCulture));
        foreach (var number in plan.Numbers)
            key.Append(',').Append(number.ToString(CultureInfo.InvariantCulture));
        return Fingerprint.Of(key.ToString());
    }

    private static void Write(Ensemble ensemble, Stream stream)
    {
        using var writer = new BinaryWriter(stream, Encoding.UTF8, leaveOpen: true);
        writer.Write(Magic);
        writer.Write(ensemble.Runs);
        writer.Write(ensemble.Columns.Length);
        foreach (var column in ensemble.Columns)
        {
            var values = ensemble[column.Name];
            var same = values.IndexOfAnyExcept(values.IsEmpty ? 0 : values[0]) < 0;
            writer.Write(same);
            writer.Write(MemoryMarshal.AsBytes(same && !values.IsEmpty ? values[..1] : values));
        }
        foreach (var fingerprint in ensemble.Fingerprints)
        {
            writer.Write(fingerprint.High);
            writer.Write(fingerprint.Low);
        }
        writer.Write(ensemble.Series.Length);
        foreach (var series in ensemble.Series)
        {
            writer.Write(series.Name);
            writer.Write(series.Subject.Index);
            writer.Write(series.Sum.Length);
            writer.Write(MemoryMarshal.AsBytes(series.Sum.AsSpan()));
            writer.Write(MemoryMarshal.AsBytes(series.SumOfSquares.AsSpan()));
        }
        writer.Write(Magic);
    }

    private static Ensemble? Read(EnsemblePlan plan, Stream stream)
    {
        using var reader = new BinaryReader(stream, Encoding.UTF8, leaveOpen: true);
        var columns = RunRecorder.Columns(new CompiledScenario(plan.World), plan.Watched);
        if (
            reader.ReadUInt32() != Magic
            || reader.ReadInt32() is var runs && runs != plan.Numbers.Length
            || reader.ReadInt32() != columns.Length
        )
            return null;
        var values = new double[columns.Length][];
        for (var c = 0; c < values.Length; c++)
        {
            var same = reader.ReadBoolean();
            values[c] = Doubles(reader, same && runs > 0 ? 1 : runs);
            if (!same || runs == 0)
                continue;
            var value = values[c][0];
            values[c] = new double[runs];
            Array.Fill(values[c], value);
        }
        var fingerprints = new Fingerprint[runs];
        for (var i = 0; i < runs; i++)
            fingerprints[i] = new Fingerprint(reader.ReadUInt64(), reader.ReadUInt64());
        var series = new Series[reader.ReadInt32()];
        for (var i = 0; i < series.Length; i++)
        {
            var (name, subject, turns) = (reader.ReadString(), new PersonId(reader.ReadInt32()), reader.ReadInt32());
            series[i] = new Series(name, subject, [.. Doubles(reader, turns)], [.. Doubles(reader, turns)]);
        }
        return reader.ReadUInt32() == Magic
            ? new Ensemble(plan, plan.Numbers, columns, values, [.. fingerprints], [.. series], complete: true)
            : null;
    }

    private static double[] Doubles(BinaryReader reader, int count)
    {
        var values = new double[count];
        reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(values.AsSpan()));
        return values;
    }
}
