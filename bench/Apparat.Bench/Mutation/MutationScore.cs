using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Apparat.Bench;

/// <summary>What share of small changes to the source the quick tests notice. A seeded sample stands for all: the whole would take days.</summary>
internal static class MutationScore
{
    /// <summary>Tries mutants and prints what became of them. A signal to terminate ends it after those at hand.</summary>
    public static void Print(MutationOptions options)
    {
        var root = Root();
        var places = options.Places.ConvertAll(Path.GetFullPath);
        var sources = Directory
            .EnumerateFiles(
                Path.Combine(root, "src"),
                "*.csproj",
                new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 2 }
            )
            .Where(file => places.Exists(place => IsWithin(file, place) || IsWithin(place, Path.GetDirectoryName(file)!)))
            .Select(file => new MutantSource(root, file))
            .ToDictionary(source => source.Project);
        var all = sources
            .Values.SelectMany(source => source.All(options.Seed))
            .Where(one => places.Exists(place => IsWithin(Path.GetFullPath(one.Mutant.Path, root), place)))
            .OrderBy(one => one.Draw)
            .Select((one, at) => one.Mutant with { Number = at + 1 })
            .ToList();
        var tried = Try(root, all.Where(mutant => options.Only is [] || options.Only.Contains(mutant.Number)), sources, options);

        Console.WriteLine(
            $"The quick tests caught {tried.Count(one => one.Fate == Fate.Caught)} of {tried.Length} mutants, drawn from {all.Count} by seed {options.Seed}."
        );
        if (tried is not [])
            PrintDetails(tried);
    }

    private static Tried[] Try(string root, IEnumerable<Mutant> mutants, Dictionary<string, MutantSource> sources, MutationOptions options)
    {
        var folders = new ConcurrentBag<TestFolder>(Enumerable.Range(0, options.Workers).Select(number => new TestFolder(root, number)));
        var order = new TestOrder(root, folders.First());
        var trial = new MutantTrial(order, options.Cap);
        var ended = false;
        using var end = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => signal.Cancel = ended = true);
        var sample = mutants
            .TakeWhile(_ => !Volatile.Read(ref ended))
            .Select(mutant => (Mutant: mutant, Assembly: sources[mutant.Project].Compile(mutant)))
            .Where(one => one.Assembly is not null)
            .Take(options.Count);
        var tried = new ConcurrentBag<Tried>();
        Parallel.ForEach(
            Partitioner.Create(sample, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = options.Workers },
            one =>
            {
                folders.TryTake(out var folder);
                var result = trial.Run(one.Mutant, one.Assembly!, sources[one.Mutant.Project].Unchanged, folder!);
                folders.Add(folder!);
                tried.Add(result);
                Console.Error.WriteLine($"{result.Fate} {result.Mutant} | {result.Test}");
            }
        );
        return [.. tried.OrderBy(one => one.Mutant.Number)];
    }

    private static void PrintDetails(Tried[] tried)
    {
        Console.WriteLine();
        Console.WriteLine("| of | caught | capped | survived | score | 95 % (Wilson) |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- |");
        PrintRow("all", tried);
        foreach (var project in tried.GroupBy(t => t.Mutant.Project).OrderBy(g => g.Key, StringComparer.Ordinal))
            PrintRow(project.Key, [.. project]);
        foreach (var kind in tried.GroupBy(t => t.Mutant.Kind).OrderBy(g => g.Key, StringComparer.Ordinal))
            PrintRow(kind.Key, [.. kind]);
        Console.WriteLine();
        foreach (var one in tried.Where(t => t.Fate != Fate.Caught))
            Console.WriteLine($"- {one.Fate} {one.Mutant}");
    }

    private static void PrintRow(string name, Tried[] tried)
    {
        var score = Proportion.Wilson(Count(Fate.Caught), tried.Length);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {name} | {Count(Fate.Caught)} | {Count(Fate.Capped)} | {Count(Fate.Survived)} | {score.Value:P1} | {score.Low:P1} .. {score.High:P1} |"
            )
        );

        int Count(Fate fate) => tried.Count(one => one.Fate == fate);
    }

    private static bool IsWithin(string path, string place) =>
        !Path.GetRelativePath(place, path).StartsWith("..", StringComparison.Ordinal);

    private static string Root()
    {
        for (var at = new DirectoryInfo(AppContext.BaseDirectory); at is not null; at = at.Parent)
        {
            if (File.Exists(Path.Combine(at.FullName, "Apparat.slnx")))
                return at.FullName;
        }
        throw new DirectoryNotFoundException("the root of the repository");
    }
}
