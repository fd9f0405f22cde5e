namespace Apparat.Cli;

/// <summary>A question that only the user can answer, with what would settle it.</summary>
internal sealed class OpenQuestionException(string message) : Exception(message);
