namespace Apparat.Cli;

/// <summary>Tests whether a language model's reply can be saved, before anybody pays for it.</summary>
internal static class WritablePlace
{
    /// <summary>Why the reply could not be saved in a file; null if it could, or if there is no file. Nothing is changed.</summary>
    public static string? ProblemWith(string? file)
    {
        if (file is null)
            return null;
        try
        {
            if (Path.Exists(file))
                File.Open(file, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete).Dispose();
            var trial = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, $".apparat-{Path.GetRandomFileName()}.part");
            File.Create(trial, 1, FileOptions.DeleteOnClose).Dispose();
            return null;
        }
        catch (Exception e) when (WholeFile.IsFailure(e))
        {
            return $"The model's reading cannot be saved as {file}: {WholeFile.Reason(e)} To keep it, copy the document to a folder that you can write to.";
        }
    }
}
