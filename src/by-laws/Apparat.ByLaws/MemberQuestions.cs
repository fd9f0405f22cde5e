namespace Apparat.ByLaws;

/// <summary>Answers members' questions about a document.</summary>
internal static class MemberQuestions
{
    /// <summary>The longest question, in characters.</summary>
    public const int MostLetters = 1000;

    /// <summary>What is wrong with a question, with the repair; null if it can be asked.</summary>
    public static string? Problem(string question) =>
        question.Length > MostLetters ? $"The question is too long. Ask one thing at a time, in at most {MostLetters} characters."
        : !question.Any(char.IsLetter) ? "Ask a question in words, such as \"We have 80 members. What is the quorum?\""
        : null;

    /// <summary>A question in words as it is understood. A day without a year is the next such day after the first day of its choices.</summary>
    public static Inquiry Read(DocumentRules document, string question) =>
        InquiryReader.Read(question, document.Page.Names, document.Choices.From);
}
