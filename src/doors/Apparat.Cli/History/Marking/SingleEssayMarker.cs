namespace Apparat.Cli;

/// <summary>Marks one essay of a case, with the reply that is pasted, saved or asked for.</summary>
internal sealed class SingleEssayMarker(Terminal terminal, Claims claims, LanguageModelOptions models)
{
    private const string Pasted = "essay.txt";

    public static int ExitCodeOf(MarkedEssay essay) =>
        essay.Count(SentenceMark.Contradicted) > 0 || essay.Differing.Any() ? ExitCode.Findings : ExitCode.Done;

    public int Print(EssayArguments order, bool json, CancellationToken cancel)
    {
        if (order.WantsRequest)
        {
            terminal.Data(Open(order.Path, cancel).Request);
            terminal.Say(
                "Give this request to a chatbot, whose provider then sees the essay. Save its reply, and run this again with --reply FILE."
            );
            return ExitCode.Done;
        }
        var essay = Mark(order, cancel);
        if (json)
            terminal.Write(EssayJson.Of(claims.Scenario.Name, essay));
        else
            terminal.Prose(EssayReportText.Of(essay, claims.Scenario.Sources));
        return ExitCodeOf(essay);
    }

    public MarkedEssay Mark(EssayArguments order, CancellationToken cancel)
    {
        var essay = Open(order.Path, cancel);
        if (order.Reply is { } pasted)
            essay = Save(essay.WithReply(pasted));
        else if (essay.HasReply)
            terminal.Say($"Using the saved reply {essay.ReplyPath}. Delete it to start again.");
        else if (order.Model is { } model)
            essay = Save(Ask(essay, model, order.Path, cancel));
        return essay.Mark(cancel);
    }

    private Essay Open(string file, CancellationToken cancel) =>
        Essay.Of(
            new DocumentLoader(terminal).Read(
                [file],
                Pasted,
                (sources, progress, stop) => new EssayDocument(claims.Essays, sources[0], new ExternalConverters(), progress, stop),
                cancel
            ),
            file == ScenarioFile.StandardInput ? null : file
        );

    private Essay Ask(Essay essay, string model, string file, CancellationToken cancel)
    {
        essay.Saved?.RequireRoom();
        if (WritablePlace.ProblemWith(essay.ReplyPath) is { } problem)
            terminal.Say(problem);
        return essay.WithReply(models.Ask(model, essay.Request, essay.Saved is null ? "the essay" : Path.GetFileName(file), cancel));
    }

    // A reply may have cost money, so it is used even where it cannot be kept.
    private Essay Save(Essay essay)
    {
        try
        {
            essay.Save();
            terminal.Say(
                essay.ReplyPath is { } file ? $"Saved the reply: {file}" : "The reply was not saved, because the essay has no file."
            );
        }
        catch (IOException e)
        {
            terminal.Say($"The reply was not saved. {e.Message}");
        }
        return essay;
    }
}
