namespace Apparat.Cli;

/// <summary><c>apparat site</c>: writes the web site to a folder.</summary>
internal sealed class SiteCommand(Terminal terminal)
{
    public Command Make()
    {
        var force = SharedOptions.Force();
        var output = new Argument<string>("folder") { Description = "The folder for the site. Other files in it are kept." };
        var command = new Command("site", "Save the web site that checks by-laws in a browser, for a web host or a USB stick.")
        {
            output,
            force,
        };
        command.SetAction(parse =>
        {
            var folder = parse.GetValue(output) is { Length: > 0 } named ? named : throw new UsageException("Name a folder for the site.");
            var site = SiteFiles.Shipped();
            site.WriteTo(terminal, folder, parse.GetValue(force));
            var (files, bytes) = (site.ByName.Count, site.ByName.Values.Sum(b => b.LongLength));
            terminal.Prose(
                $"Saved the site ({files} files, {bytes / 1e6:0.0} MB). Open {Path.Combine(folder, SiteFiles.FirstPage)} in a browser, or copy the folder to a web host.\n"
            );
            return ExitCode.Done;
        });
        return command;
    }
}
