using System.Text;

namespace Apparat.Reviewing;

/// <summary>The questions of the page for somebody else to answer, such as a language model, and the check of the reply.</summary>
internal static class ModelQuestionnaire
{
    private const string Fence = "```";

    public static string Text =>
        $"""
            # Read the attached by-laws and fill in the form below. Reply with the form alone, as YAML.
            #
            # Say what the document states, not what a law adds. For each answer, quote the sentence that gives it, word for word,
            # in double quotation marks. Where the document gives no such rule or power, answer "silent" and leave the quote empty.
            #
            # - "board" is the main governing body, whatever its name. If only the officers govern, it is "Officers".
            # - "members" are those who vote in the general meeting, or their delegates.
            # - "chair" is the highest officer, "officer" any other, and "deputy" the chair's own deputy.
            # - "committee" is another body of the organisation, and "outside" anybody outside it.
            # - Name all who decide or must consent. "automatic": anyone who qualifies becomes a member.
            # - For a vote, "all" is unanimity or consensus, "special" a special resolution that the document does not define,
            #   and "yes" a power without a figure. Of several votes, give the easiest. To propose is not to decide.
            # - For an amount, "any" is those who are present, "min" the smaller of two figures and "max" the larger.
            # - Seats are a number or a range. A month of notice is 30 days.

            {AnswersFile.NamesKey}:
              board: ""
              members: ""
              chair: ""

            {AnswersFile.AnswersKey}:

            """
        + string.Concat(
            RuleQuestion.All.Select(q => $"  # {q.Text}\n  # Write {AnswerParser.FormOf(q)}.\n  {q.Id}:\n    answer:\n    quote: \"\"\n")
        );

    /// <summary>Adds a filled-in form to the saved answers, in place of an earlier one. Whatever it says of itself, nothing in it counts as confirmed.</summary>
    /// <returns>The answers, and a sentence for each that was refused.</returns>
    /// <exception cref="AnswersException">It is not the form.</exception>
    public static (SavedAnswers Answers, ImmutableArray<string> Refused) Take(
        ImportedDocument document,
        SavedAnswers saved,
        string file,
        byte[] reply
    )
    {
        var root = AnswersFile.Parse(file, FormIn(file, reply));
        if (root[AnswersFile.AnswersKey] is not { } section)
            throw new AnswersException(
                $"{file} has no section \"{AnswersFile.AnswersKey}\". To see the form: apparat rules DOCUMENT --questionnaire"
            );
        var (passages, refused) = (new PassageIndex(document), ImmutableArray.CreateBuilder<string>());
        var names = AnswersFile.NamesIn(root, Refuse);
        if (names is not null && !document.HasName(names.Board))
        {
            Refuse(root[AnswersFile.NamesKey]!, $"The document does not name “{names.Board}”.");
            names = null;
        }
        var answers = AnswersFile.AnswersIn(section, Refuse);
        var versions = new SavedVersions(document, saved, passages);
        foreach (var (id, answer) in answers)
        {
            var places = answer.Quotes.Select(quote => passages.Find(quote).FirstOrDefault()).ToList();
            ImmutableArray<Passage> quoted = [.. places.Where(place => !place.IsDefault).SelectMany(place => place).Distinct()];
            var question = RuleQuestion.Find(id)!.Value;
            var figures = QuotedFigureChecker.Against(
                question,
                AnswerParser.Of(question, answer.Answer),
                [.. quoted.SelectMany(p => p.Tokens)]
            );
            answers = answers.Remove(id);
            if (places.Exists(place => place.IsDefault))
                Refuse(section[id]!, $"The quotation for {id} is not in the document, or is too short to be found.");
            else if (figures.Count > 0)
                Refuse(
                    section[id]!,
                    $"The answer for {id} is {answer.Answer}, but its quotation says “{string.Join("” and “", figures)}”."
                );
            else
                answers = answers.Add(id, versions.ToSave(answer.Answer, quoted));
        }
        return (saved with { SuggestedNames = names, Suggested = answers }, refused.ToImmutable());

        void Refuse(Node place, string problem) => refused.Add($"{file}:{place.Line}: Refused. {problem}");
    }

    // Chat programs put the form between fences, with remarks around it. Those become empty lines, so that line numbers stay true.
    private static byte[] FormIn(string file, byte[] reply)
    {
        if (TextFile.Read(file, reply, new Diagnostics()) is not { } text)
            return reply;
        var answer = ModelThoughts.RemoveFrom(text);
        var lines = answer.Split('\n');
        var fences = lines
            .Index()
            .Where(line => line.Item.TrimStart().StartsWith(Fence, StringComparison.Ordinal))
            .Select(line => line.Index);
        return fences.ToList() is [var first, var last, ..]
            ? Encoding.UTF8.GetBytes(string.Join('\n', lines.Select((line, index) => index > first && index < last ? line : "")))
            : Encoding.UTF8.GetBytes(answer);
    }
}
