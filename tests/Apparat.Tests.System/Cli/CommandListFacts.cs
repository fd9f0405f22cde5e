namespace Apparat.Tests;

/// <summary>A command is found by its listed name before it is made.</summary>
public sealed class CommandListFacts
{
    [Fact]
    public void Each_command_is_listed_under_its_own_name() =>
        Assert.All(CommandCatalogue.Make(Terminal.OfThisProcess()), listed => Assert.Equal(listed.Command.Name, listed.Name));
}
