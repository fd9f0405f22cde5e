namespace Apparat.Reviewing;

/// <summary>Asks a language model to read a member's question. It lists the rulebook, so that the reply can choose a row and need give no figure.</summary>
internal sealed class QuestionRequest(DocumentRules document, RuleIndex rules, string question)
{
    /// <summary>Stands in the request and in the reply, so that no reply is taken for another question, document or rulebook.</summary>
    public string Code => field ??= PassageIndex.MarkOf(ImportedDocument.Digest(string.Join('\n', Document, ListedRules, question)));

    public string Text
    {
        get
        {
            // The blanks are filled in one pass, so that nothing in a user's text is taken for one.
            return string.Concat(EmbeddedText.Of(typeof(QuestionRequest), "question.md").Split('{', '}').Select(Fill));
        }
    }

    private string Document => field ??= string.Join('\n', RulebookRequest.PartsFor(document.Source).Sentences).Trim();

    private string ListedRules =>
        field ??= string.Join('\n', rules.Book.Meetings.Select(meeting => meeting.Body).Distinct().SelectMany(ListFor));

    private string Fill(string part) =>
        part switch
        {
            "code" => Code,
            "today" => Invariant($"{document.Choices.From:yyyy-MM-dd}"),
            "document" => Document,
            "rules" => ListedRules,
            "question" => question,
            _ => part,
        };

    private IEnumerable<string> ListFor(string body)
    {
        var usual = Describe(rules.Book.Meeting(body));
        var cases =
            from meeting in rules.Book.Meetings
            where meeting.Body == body && meeting.Case is not null
            from line in Describe(meeting).Except(usual)
            select $"(meeting: {meeting.Case.ToString()!.ToLowerInvariant()}) {line}";
        return [$"BODY {body} = {rules.Book.NameOf(body)}", .. usual, .. cases];
    }

    private List<string> Describe(ResolvedMeetingRules meeting) =>
        [
            .. from row in meeting.Rows.Concat(
                meeting.Unlisted.Where(row => !row.Matters.IsEmpty && !meeting.Rows.Any(listed => listed.HasFigureOf(row)))
            )
            where row is { HasFigure: true, Part: not MeetingRuleKind.Tie }
            let questions = CountExceptionQuestioner
                .AllOf(row, meeting)
                .Select(one => $"\n  question {one.Id}: {one.Question}{Cite(one.Clauses)}")
            select $"{row.Id}: {row.Title}: {row.Words}{Cite(row.Sources)}{string.Concat(questions)}",
        ];

    private string Cite(IEnumerable<Excerpt> clauses) =>
        rules.Of(clauses).Select(sentence => sentence.Index + 1).ToList() is [_, ..] numbers
            ? $" [{string.Join(", ", numbers)}]"
            : " (not in the document)";
}
