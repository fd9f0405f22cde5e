namespace Apparat.Files;

/// <summary>One way to settle a question about a table: an option with its value, or on a page a button with its label.</summary>
internal sealed record TableQuestionChoice(string Option, string Value, string Label = "")
{
    public static TableQuestionChoice NoColumn(string role, string label) => new(TableReadingOptions.Column, $"{role}=", label);

    /// <summary>On a line of its own. Where the value does not show what it means, the label follows as a shell's comment.</summary>
    public string AsOption() =>
        ShellOption.Typed(Option, Value)
        + (Value.EndsWith(Label, StringComparison.OrdinalIgnoreCase) ? "" : $"   # {Label.Replace('\n', ' ')}");
}

/// <summary>A table cannot be counted as it stands. With answers this is a question, and without any a refusal.</summary>
internal sealed class TableException(string message, params TableQuestionChoice[] answers) : Exception(message)
{
    private const int MostNamed = 8;

    public TableQuestionChoice[] Answers => answers;

    /// <summary>The row that it is about, if it is about one.</summary>
    public PersonRow? Row { get; init; }

    /// <summary>The questions that would come next, so that all can be answered at once.</summary>
    public List<TableException> Further { get; } = [];

    /// <summary>For a terminal.</summary>
    public string WithOptions => string.Join("\n\n", Further.Prepend(this).Select(question => question.Message + question.Options));

    private string Options =>
        answers is []
            ? ""
            : $" Add {(answers.Length > 1 ? "the right one" : "this")}:{string.Concat(answers.Select(one => one.AsOption()))}";

    /// <summary>Asks whether some rows count. The doubt goes on from their names: "may have left".</summary>
    public static TableException AboutRows(List<PersonRow> rows, string doubt)
    {
        var them = rows.Count > 1 ? "these rows" : "this row";
        return new(
            $"{rows[0].Block.Sheet.Said}: {TableOmissions.Name(rows, MostNamed)} {doubt}. Should Apparat count {them}?",
            new(TableReadingOptions.LeaveOut, TableReadingOptions.Spell(rows), $"Leave out {them}"),
            new(TableReadingOptions.Keep, TableReadingOptions.Spell(rows), $"Count {them}")
        );
    }
}
