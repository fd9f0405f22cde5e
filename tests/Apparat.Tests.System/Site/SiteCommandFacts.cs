namespace Apparat.Tests;

/// <summary><c>apparat site</c> writes the site into a folder that may hold other files.</summary>
[Trait("Speed", "Slow")]
public sealed class SiteCommandFacts : AtTheConsole
{
    public SiteCommandFacts() => OtherPrograms.RequireSite();

    [Fact]
    public async Task A_new_site_replaces_the_old_one_and_keeps_other_files()
    {
        await Run("site", Path("stick"));
        Write("stick/apparat.exe", "a program");
        var expected = Files(Path("stick")).Keys;
        Write("stick/apparat-engine-old-0.js", "");

        Assert.Equal(ExitCode.Done, (await Run("site", Path("stick"))).Code);
        Assert.Equal(expected, Files(Path("stick")).Keys);
    }

    [Fact]
    public async Task Another_site_is_replaced_only_with_force()
    {
        var page = Write("index.html", "Our club");

        Assert.Contains("--force", (await Run("site", Path("."))).Error, StringComparison.Ordinal);
        Assert.Single(Files(Path(".")));
        Assert.Equal("Our club", await File.ReadAllTextAsync(page));
        await Run("site", Path("."), "--force");
        Assert.Contains("<title>Apparat</title>", await File.ReadAllTextAsync(page), StringComparison.Ordinal);
    }
}
