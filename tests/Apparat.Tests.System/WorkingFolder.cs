namespace Apparat.Tests;

/// <summary>
/// Tests that type many commands with short paths, as a page of the manual does. A process has one working folder, so these run alone.
/// For a single command, use <see cref="AtTheConsole.RunApart"/>.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public static class WorkingFolder
{
    public const string Name = "working folder";
}
