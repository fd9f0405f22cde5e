namespace Apparat.Readers;

/// <summary>A file of answers that cannot be used, with the place and what to do.</summary>
public sealed class AnswersException(string message) : Exception(message);
