using System.Text;

namespace Apparat.Reviewing;

/// <summary>Adds the reply of a language model to the saved answers. It replaces an earlier reply, and never a person's answer.</summary>
internal static class ModelReplyImporter
{
    private const int MostNamed = 40;

    /// <returns>The answers, and what to tell the user of the lines that were left out.</returns>
    /// <exception cref="ReplyException">It is no rulebook of this document.</exception>
    /// <exception cref="AnswersException">It is a questionnaire with a mistake.</exception>
    public static (SavedAnswers Answers, ImmutableArray<string> Remarks) Take(
        ImportedDocument document,
        SavedAnswers saved,
        string reply,
        string model,
        CancellationToken cancel
    )
    {
        var (lines, passages) = (
            ReplyLineMender.Mend(ModelReplyCleaner.Lines(reply).Select(line => line.Text)),
            new PassageIndex(document)
        );
        if (
            !SavedModelRulebook.IsIn(lines) && lines.Exists(line => line.StartsWith($"{AnswersFile.AnswersKey}:", StringComparison.Ordinal))
        )
            return ModelQuestionnaire.Take(document, saved, "The reply", Encoding.UTF8.GetBytes(reply));
        var reading = new ParsedModelRulebook(SavedModelRulebook.Of(lines, passages.Version, model), passages);
        if (!reading.Blocks.Exists(block => block.HasRules && block.Rows.Exists(row => row.IsCited)))
            throw new ReplyException(
                $"Apparat can read no rule in this rulebook.{string.Concat(reading.LeftOut.Take(1).Select(line => $" {line}"))} Copy it with the chat's copy button, or ask the model to write it again."
            );
        var noted = reading.Saved with { PassedOver = PassedOverSentences.Find(document, reading, cancel) };
        return (saved with { Reading = noted }, reading.LeftOut is [] ? [] : [AskForRepair(reading)]);
    }

    private static string AskForRepair(ParsedModelRulebook reading) =>
        $"Apparat left out {Writing.Count(reading.LeftOut.Count, "line")} of the reply, and uses the rest. For a repair, send the model this:\n"
        + $"  Write RULEBOOK {RulebookRequest.CodeOf(reading.Saved.Sentences)} again in full, and mend these lines.\n"
        + string.Join('\n', reading.LeftOut.Take(MostNamed).Select(line => $"  {line}"));
}
