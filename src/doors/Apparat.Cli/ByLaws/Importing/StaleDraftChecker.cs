using Apparat.Readers;

namespace Apparat.Cli;

/// <summary>Tells when the documents have changed since a scenario was drafted from them.</summary>
internal static class StaleDraftChecker
{
    /// <summary>For a draft that is checked without its documents. Its findings would be those of old rules, so this is an error.</summary>
    public static Diagnostic? Of(Terminal terminal, ImportFolder draft, CancellationToken cancel)
    {
        var files = draft.DocumentPaths;
        if (files.Length == 0 || !files.All(ScenarioSearch.IsDocument))
        {
            terminal.Say(
                $"Apparat cannot tell whether {ScenarioFile.FromHere(draft.ScenarioPath)} is up to date: it did not find {Path.GetFileName(Array.Find(files, f => !File.Exists(f)) ?? draft.DocumentName)}."
            );
            return null;
        }
        if (draft.WasImportedFrom(files))
            return null;
        try
        {
            return Of(draft, files, new DocumentLoader(terminal).Read(files, cancel), Severity.Error) is { } alert
                ? alert with
                {
                    Span = SourceSpan.Nowhere,
                }
                : null;
        }
        catch (DocumentException e)
        {
            return new(LintedCharter.OutOfDate, Severity.Error, SourceSpan.Nowhere, $"This draft may be out of date. {e.Message}");
        }
    }

    /// <summary>For documents that have been read, with the place of the first change in them.</summary>
    public static Diagnostic? Of(ImportFolder draft, string[] files, ImportedDocument document, Severity severity)
    {
        var same = draft.Sentences.Zip(document.Sentences).TakeWhile(s => (s.First.Key, s.First.Id) == (s.Second.Key, s.Second.Id)).Count();
        if (
            same == Math.Max(draft.Sentences.Length, document.Sentences.Length)
            || draft.WasImportedFrom(files)
            || draft.WasOnlyReadDifferently(document)
        )
            return null;
        var first = document.Sentences[Math.Min(same, document.Sentences.Length - 1)];
        var scenario = ScenarioFile.FromHere(draft.ScenarioPath);
        var folder = ScenarioFile.FromHere(Path.GetDirectoryName(Path.GetFullPath(scenario))!);
        var documents = string.Join(' ', files.Select(ScenarioFile.FromHere).Select(ImportSummary.Typed));
        return new(
            LintedCharter.OutOfDate,
            severity,
            document.PlaceOf(first),
            $"The draft {scenario} is out of date: {document.PlaceOf(first).File} has changed{(first.Number.Length > 0 ? $", first at clause {first.Number}" : "")}. "
                + $"Import it again: apparat import {documents}{(files.Length > 1 ? " --together" : "")} --out {ImportSummary.Typed(folder)}"
        );
    }
}
