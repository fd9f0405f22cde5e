namespace Apparat.Site;

/// <summary>What must be settled before a list is counted. Without answers, the file itself must change.</summary>
internal sealed record TableQuestionView(string Text, TableAnswerView[] Answers)
{
    public static TableQuestionView Of(TableException question) =>
        new(
            VisitorWording.Of(question.Message),
            Array.ConvertAll(question.Answers, one => new TableAnswerView(one.Option, one.Value, one.Label))
        );
}

/// <summary>A <see cref="TableQuestionChoice"/> for the page, which must know all calls before it has loaded the reader of tables.</summary>
internal sealed record TableAnswerView(string Option, string Value, string Label)
{
    public static IEnumerable<TableQuestionChoice> Read(IEnumerable<TableAnswerView> given) =>
        given.Select(one => new TableQuestionChoice(one.Option, one.Value));
}
