using Apparat.Recounting.Evidence;

namespace Apparat.Recounting.Tables;

/// <summary>One way to settle a question about a table: an option with its value, or on a page a button with its label.</summary>
internal sealed record TableAnswer(string Option, string Value, string Label = "");

/// <summary>A table cannot be counted as it stands. With answers this is a question, and without any a refusal.</summary>
internal sealed class TableException(string message, params TableAnswer[] answers) : Exception(message)
{
    public TableAnswer[] Answers => answers;

    /// <summary>For a terminal.</summary>
    public string WithOptions =>
        answers is []
            ? Message
            : $"{Message} Add the right one:{string.Concat(answers.Select(one => VoteChoices.Typed(one.Option, one.Value)))}";
}
