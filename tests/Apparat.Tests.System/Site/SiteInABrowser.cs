namespace Apparat.Tests;

/// <summary>Runs each visit of <c>tests/pages/site</c> in Chromium.</summary>
[Trait("Speed", "Slow")]
public sealed class SiteInABrowser(SiteInABrowser.SharedProgram program) : IClassFixture<SiteInABrowser.SharedProgram>
{
    private static readonly string Folder = Path.Combine(Golden.Root, "tests", "pages", "site");

    public static TheoryData<string> Visits => [.. Directory.EnumerateFiles(Folder, "*.visit.*").Select(f => Path.GetFileName(f))];

    [Theory]
    [MemberData(nameof(Visits))]
    public async Task A_visit_goes_as_expected(string visit)
    {
        OtherPrograms.RequireSite();
        program.Serve();
        await OtherPrograms.RunScript($"pages/site/{visit}", OtherPrograms.RequireChromium(), OtherPrograms.ApparatDll);
    }

    /// <summary>Does the work of <c>apparat open</c> for all visits, which find it by a variable.</summary>
    public sealed class SharedProgram : IDisposable
    {
        private const int FirstPort = 19260;

        private SiteServer? _server;

        public void Serve()
        {
            if (_server is not null)
                return;
            var calls = new PageCallDispatcher(() => CallJson.Default, new ExternalConverters());
            _server = SiteServer.Start(SiteFiles.Shipped().ForNativeEngine(), calls.Answer, Enumerable.Range(FirstPort, 20));
            _ = Task.Run(() => _server.Serve(CancellationToken.None));
            Environment.SetEnvironmentVariable("APPARAT_SERVED", _server.Address);
        }

        public void Dispose() => _server?.Dispose();
    }
}
