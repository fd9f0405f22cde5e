using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>save_review</c>: checks an assistant's weak points, and saves them as a new file.</summary>
internal static class SaveReviewTool
{
    public const string Suffix = "-assistant-review";

    private static readonly Lock OneAtATime = new();

    public static JsonObject Run(QuotableDocument document, AllowedFolders folders, ToolArguments call)
    {
        var folder = Path.GetDirectoryName(document.File)
            ?? folders.All.FirstOrDefault()
            ?? throw new ToolException("There is no folder to save in. Ask the user to start \"apparat mcp FOLDER\".");
        var given = call.Parts("weak_points");
        document.Require(
            given.SelectMany(point =>
                point.Texts("quotes").Select((words, at) => ($"{point.Place}.quotes[{at}]", words)).Concat(CountTool.Quotations(point))
            )
        );
        var points = Array.ConvertAll(given, point => new CheckedPoint(document, point));
        var file = Save(
            folder,
            Path.GetFileNameWithoutExtension(document.File) ?? "by-laws",
            AssistantReviewPage.Render(document, call.Text("assistant")!, points)
        );
        return new()
        {
            ["saved"] = file,
            ["checked"] = points.Any(point => point.Doubts.Any())
                ? "Quotations and sums checked. The report marks what is listed under assistants_reading as your reading. To mend it, quote the words around each figure apart or add a test, and save again."
                : "Quotations and sums checked. The report says that the reading is yours, and that no person has confirmed it.",
            ["weak_points"] = JsonArrays.Of(points.Index(), point => Show(point.Index, point.Item)),
            ["caveat"] = document.Caveat,
        };
    }

    private static JsonObject Show(int index, CheckedPoint point) =>
        new()
        {
            ["number"] = index + 1,
            ["clauses"] = string.Join(
                ", ",
                point.Quotations.Select(quotation => (string?)quotation.Show()["clause"]).OfType<string>().Distinct()
            ),
            ["repeated"] = point
                .Quotations.Select(quotation => (string?)quotation.Show()["repeated"])
                .FirstOrDefault(text => text is not null),
            ["verdict"] = point.Count?.Verdict,
            ["assistants_reading"] = JsonArrays.Of(point.Doubts),
        };

    // The assistant chooses no name, and a name that is taken, even by a dead link, is passed over.
    private static string Save(string folder, string name, string page)
    {
        lock (OneAtATime)
        {
            var file = Enumerable
                .Range(1, int.MaxValue)
                .Select(number => Path.Combine(folder, $"{name}{Suffix}{(number > 1 ? $"-{number}" : "")}.html"))
                .First(path => !Path.Exists(path) && new FileInfo(path).LinkTarget is null);
            WholeFile.Write(file, page, replace: false);
            return file;
        }
    }
}
