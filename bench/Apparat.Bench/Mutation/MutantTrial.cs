namespace Apparat.Bench;

/// <summary>Decides whether the quick tests catch a mutant.</summary>
internal sealed class MutantTrial(TestOrder order, TimeSpan cap)
{
    public Tried Run(Mutant mutant, byte[] mutated, byte[] unchanged, TestFolder folder)
    {
        var left = cap;
        foreach (var stage in order.For(mutant))
        {
            string[] filter = [.. stage.Classes.SelectMany(name => new[] { "-class", name })];
            while (true)
            {
                var run = RunMutated(stage, filter, left);
                left -= run.Took;
                if (FirstFailure(run) is not { } test)
                {
                    if (run.Code is null)
                        return new(mutant, Fate.Capped);
                    if (run.Code != 0 && IsToBlame(stage, filter))
                        return new(mutant, Fate.Caught, $"{stage.Project} crashes");
                    break;
                }
                if (IsToBlame(stage, ["-method", test]))
                {
                    order.Remember(mutant, test[..test.LastIndexOf('.')]);
                    return new(mutant, Fate.Caught, test);
                }
                Console.Error.WriteLine($"Not counted: {test} does not fail by mutant {mutant.Number} alone.");
                filter = [.. filter, "-method-", test];
            }
        }
        return new(mutant, Fate.Survived);

        // One failure may come from chance, a busy machine or the new build id.
        bool IsToBlame(TestStage stage, string[] tests) =>
            folder.Run(stage.Project, tests, cap).Code == 0 && RunMutated(stage, tests, cap).Code is not (null or 0);

        Finished RunMutated(TestStage stage, string[] tests, TimeSpan limit)
        {
            folder.Replace(mutant.Project, mutated);
            var finished = folder.Run(stage.Project, tests, limit);
            folder.Replace(mutant.Project, unchanged);
            return finished;
        }
    }

    private static string? FirstFailure(Finished run) =>
        Array
            .Find(run.Output.Split('\n', StringSplitOptions.TrimEntries), line => line.EndsWith("[FAIL]", StringComparison.Ordinal))
            ?.Split('(', ' ')[0];
}
