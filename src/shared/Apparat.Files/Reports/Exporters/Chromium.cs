using System.ComponentModel;
using System.Diagnostics;

namespace Apparat.Files;

/// <summary>Prints pages to PDF with the Chromium of the machine, where there is one.</summary>
internal static class Chromium
{
    private static readonly string[] Names =
    [
        "chromium",
        "chromium-browser",
        "google-chrome",
        "google-chrome-stable",
        "chrome.exe",
        "msedge.exe",
    ];
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    // The installers for macOS and Windows leave the PATH alone.
    private static IEnumerable<string> UsualPlaces =>
        from applications in new[] { Environment.SpecialFolder.ProgramFiles, Environment.SpecialFolder.ProgramFilesX86 }
        from program in new[]
        {
            "Chromium.app/Contents/MacOS/Chromium",
            "Google Chrome.app/Contents/MacOS/Google Chrome",
            "Google/Chrome/Application/chrome.exe",
            "Microsoft/Edge/Application/msedge.exe",
        }
        let path = Path.Combine(Environment.GetFolderPath(applications), program)
        where Path.IsPathFullyQualified(path)
        select path;

    /// <summary>What to do where there is none.</summary>
    public const string HowToInstall = "Install it (Debian: apt-get install chromium) or give its path in APPARAT_CHROMIUM.";

    /// <summary>The path of the Chromium of this machine; null if none is found.</summary>
    public static string? Find()
    {
        if (Environment.GetEnvironmentVariable("APPARAT_CHROMIUM") is { Length: > 0 } given)
            return given;
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        return Names.SelectMany(n => folders.Select(f => Path.Combine(f, n))).Concat(UsualPlaces).FirstOrDefault(File.Exists);
    }

    /// <summary>Prints a page that needs no other file.</summary>
    /// <param name="chromium">The browser, from <see cref="Find"/>.</param>
    /// <param name="html">The page.</param>
    /// <param name="pdf">Where to put the PDF.</param>
    /// <exception cref="IOException">The browser cannot be started, wrote nothing, or did not end within two minutes.</exception>
    public static async Task PrintText(string chromium, string html, string pdf, CancellationToken cancel = default)
    {
        var folder = TemporaryFolder.Create("apparat-page-").FullName;
        try
        {
            var page = Path.Combine(folder, "page.html");
            await File.WriteAllTextAsync(page, html, cancel).ConfigureAwait(false);
            await Print(chromium, page, pdf, cancel).ConfigureAwait(false);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Prints a page that lies in a file.</summary>
    /// <param name="chromium">The browser, from <see cref="Find"/>.</param>
    /// <param name="pdf">Where to put the PDF.</param>
    /// <exception cref="IOException">The browser cannot be started, wrote nothing, or did not end within two minutes.</exception>
    public static async Task Print(string chromium, string page, string pdf, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(chromium);
        // A profile of its own, so that it neither meets nor touches the reader's browser.
        var profile = TemporaryFolder.Create("apparat-print-").FullName;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(Patience);
        // Printed beside the profile first, so that a page printed earlier does not pass for this one.
        var printed = Path.Combine(profile, "printed.pdf");
        try
        {
            string[] arguments =
            [
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--no-pdf-header-footer",
                $"--user-data-dir={profile}",
                $"--print-to-pdf={printed}",
                new Uri(Path.GetFullPath(page)).AbsoluteUri,
            ];
            using var browser = Start(chromium, arguments);
            try
            {
                var said = browser.StandardError.ReadToEndAsync(limit.Token);
                // Read, though nobody wants it: a browser whose pipe is full waits for ever.
                _ = browser.StandardOutput.ReadToEndAsync(limit.Token);
                await browser.WaitForExitAsync(limit.Token).ConfigureAwait(false);
                if (browser.ExitCode != 0 || !File.Exists(printed))
                    throw new IOException($"Chromium printed nothing: {(await said.ConfigureAwait(false)).Trim()}");
                using var done = File.OpenRead(printed);
                WholeFile.Write(pdf, done.CopyTo);
            }
            catch (OperationCanceledException late) when (!cancel.IsCancellationRequested)
            {
                throw new IOException($"Chromium did not end within {Patience.TotalMinutes:0} minutes.", late);
            }
            finally
            {
                if (!browser.HasExited)
                    browser.Kill(entireProcessTree: true);
            }
        }
        finally
        {
            Directory.Delete(profile, recursive: true);
        }
    }

    private static Process Start(string chromium, string[] arguments)
    {
        try
        {
            return Process.Start(
                new ProcessStartInfo(chromium, arguments)
                {
                    RedirectStandardError = true,
                    RedirectStandardOutput = true,
                    UseShellExecute = false,
                }
            )!;
        }
        catch (Win32Exception e)
        {
            throw new IOException($"Chromium cannot be started from {chromium}: {e.Message}. {HowToInstall}", e);
        }
    }
}
