using static Apparat.Game.GameYamlReader;

namespace Apparat.Game;

/// <summary>A version of a scenario that is made for the game. It has a scenario file and dilemmas of its own.</summary>
/// <param name="Name">What stands for it in links and in the names of its files.</param>
/// <param name="Says">How it differs from the scenario.</param>
internal sealed record Edition(string Name, string Says)
{
    /// <summary>What the command line calls the scenario without an edition.</summary>
    public const string Plain = "plain";

    public string Title => $"{Writing.Capital(Name)} edition";

    internal string ScenarioFile => $"{Name}.yaml";

    internal string DilemmasFile => $"{Name}.{DilemmaFile.FileName}";

    /// <summary>The edition of new games; null if the story names none. Other versions of a scenario share its story, but not its edition.</summary>
    public static Edition? Of(LoadedScenario open) =>
        open.IsMainFile && Root(GameStoryFile.FileName, open.FileBeside(GameStoryFile.FileName))?["edition"] is { } edition
            ? Read(edition)
            : null;

    /// <exception cref="RefusedCallException">The scenario has no such edition.</exception>
    public static Edition Named(string name, LoadedScenario open) =>
        Of(open) switch
        {
            { } edition when edition.Name == name => edition,
            { } other => throw new RefusedCallException($"This game has no edition \"{name}\". Its editions are {other.Name} and {Plain}."),
            null => throw new RefusedCallException($"This game has no edition \"{name}\". Start it without one."),
        };

    private static Edition Read(Node edition)
    {
        Allow(edition, ["name", "says"]);
        var name = Required(edition, "name");
        return name.Text is not ("" or Plain) && name.Text.All(char.IsAsciiLetterLower)
            ? new(name.Text, Required(edition, "says").Text)
            : throw RefusedCallException.At(name.Span, $"An edition's name goes into links. Use small letters, but not \"{Plain}\".");
    }
}
