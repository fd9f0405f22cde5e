using System.Diagnostics;
using System.Text;

namespace Apparat.Tests;

/// <summary>What a test needs besides the .NET SDK. Without it the test is skipped by name; under <c>./test --strict</c> it fails.</summary>
internal static class OtherPrograms
{
    /// <summary>The program for a process of its own. CI names an installed one, which starts in half the time.</summary>
    public static string ApparatDll { get; } =
        Environment.GetEnvironmentVariable("APPARAT_INSTALLED") ?? Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.dll");

    public static void Require(bool isThere, string whatIsMissing)
    {
        if (Environment.GetEnvironmentVariable("APPARAT_STRICT") == "1")
            Assert.True(isThere, whatIsMissing);
        Assert.SkipUnless(isThere, whatIsMissing);
    }

    public static void Require(string program)
    {
        using var run = ExternalConverters.Find(program);
        Require(run is not null, $"{program} is not installed.");
    }

    /// <summary>Gives the path of the browser.</summary>
    public static string RequireChromium()
    {
        var chromium = Chromium.Find();
        Require(chromium is not null, "Chromium is not installed.");
        return chromium!;
    }

    public static void RequireSite() =>
        Require(
            File.Exists(Path.Combine(AppContext.BaseDirectory, "site.zip")),
            "The web site is not built. It needs Node.js and ./test --all."
        );

    /// <summary>Runs a script under <c>tests</c> with Node.js, and gives its output. The script must succeed.</summary>
    public static async Task<string> RunScript(string script, params string[] args)
    {
        Require("node");
        Require(
            Directory.Exists($"{Golden.Root}/tests/pages/node_modules"),
            "The packages for Node.js are missing. ./test --all fetches them."
        );
        var said = await Run(new("node", [Path.Combine(Golden.Root, "tests", script), .. args]));
        Assert.True(said.Code == 0, said.Out + said.Error);
        return said.Out;
    }

    public static async Task<Said> Run(ProcessStartInfo start)
    {
        using var noInput = File.OpenNullHandle();
        start.StandardInputHandle = noInput;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.StandardOutputEncoding = start.StandardErrorEncoding = Encoding.UTF8;
        var said = await Process.RunAndCaptureTextAsync(start);
        return new(said.ExitStatus.ExitCode, said.StandardOutput, said.StandardError);
    }
}
