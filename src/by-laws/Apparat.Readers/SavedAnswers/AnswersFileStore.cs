namespace Apparat.Readers;

/// <summary>The file of answers that lies beside a document. A document from standard input has none.</summary>
internal static class AnswersFileStore
{
    public const string NoFile = "-";
    private const int MostTries = 200;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(25);

    /// <exception cref="AnswersException">The file has a mistake.</exception>
    public static SavedAnswers Read(string document) =>
        document != NoFile && AnswersFile.PathFor(document) is var file && File.Exists(file)
            ? AnswersFile.Read(file, InputFile.ReadShared(file, DocumentReader.MostBytes))
            : SavedAnswers.None;

    /// <summary>Saves a change to the answers, in the file as it is now: somebody else may have saved or edited it since it was read.</summary>
    /// <returns>All answers that the file then has.</returns>
    public static SavedAnswers Save(string document, SavedAnswers before, SavedAnswers after, Action<string>? tell = null)
    {
        var file = AnswersFile.PathFor(document);
        using var turn = WaitForTurn(file);
        var now = Read(document);
        foreach (var (id, other) in now.Confirmed.Concat(now.Verdicts).Concat(now.Rules))
        {
            if (
                AnswerTo(id, before) != other.Answer
                && AnswerTo(id, after) is { } own
                && own != other.Answer
                && own != AnswerTo(id, before)
            )
                tell?.Invoke($"{file}: Somebody has meanwhile answered {id} with \"{other.Answer}\". Your answer \"{own}\" replaces that.");
        }
        WholeFile.Write(file, AnswersFile.Write(now, before, after));
        return Read(document);

        static string? AnswerTo(string id, SavedAnswers all) =>
            (all.Confirmed.GetValueOrDefault(id) ?? all.Verdicts.GetValueOrDefault(id) ?? all.Rules.GetValueOrDefault(id))?.Answer;
    }

    // The system ends the lock with the program, so a file that a killed program has left holds nobody up.
    private static FileStream WaitForTurn(string file)
    {
        var path = Path.Combine(Path.GetDirectoryName(file)!, $".{Path.GetFileName(file)}.lock");
        for (var tries = 1; ; tries++)
        {
            try
            {
                return new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.DeleteOnClose);
            }
            catch (IOException) when (tries < MostTries)
            {
                Thread.Sleep(Pause);
            }
            catch (Exception e) when (WholeFile.IsFailure(e))
            {
                throw new IOException($"{file} could not be written: {WholeFile.Reason(e)}", e);
            }
        }
    }
}
