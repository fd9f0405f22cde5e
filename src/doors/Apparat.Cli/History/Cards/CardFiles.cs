namespace Apparat.Cli;

/// <summary>The files that <c>apparat cards</c> is to write.</summary>
/// <param name="Tables">Where to keep the results as JSON.</param>
internal sealed record CardFiles(string? Page, string? SiteResults, string[] Tables)
{
    /// <summary>Refuses, before anything is simulated, a file that cannot be written.</summary>
    /// <param name="scenarioFile">The scenario beside which <c>--save</c> writes.</param>
    public static CardFiles Check(Terminal terminal, CardsRequest request, string scenarioFile)
    {
        var site = request.SiteResults is { } wanted ? terminal.Files.EnsureWritable(wanted, request.Force) : null;
        var asksForLess = request.Compared.Length > 0 || site is not null;
        var isUnnamed = request.Page is null;
        var pageName = request.Page ?? $"{SafeFileSaver.NameOf(request.Scenario)}-cards.html";
        var page = asksForLess && isUnnamed ? null : terminal.Files.EnsureWritable(pageName, request.Force, isUnnamed);
        if (request.SavesBesideScenario && (asksForLess || request.TableToRead is not null))
            throw new UsageException("--save simulates every card. Leave out --compare, --table and --for-site.");
        var besideScenario = request.SavesBesideScenario ? SavedCards.PathOf(scenarioFile) : null;
        string[] tables = [.. new[] { request.TableToSave, besideScenario }.OfType<string>()];
        foreach (var table in tables)
            terminal.Files.EnsureWritable(table, request.Force);
        return new(page, site, tables);
    }
}
