namespace Apparat.Files;

/// <summary>Why a file cannot be read as by-laws.</summary>
public enum DocumentProblem
{
    /// <summary>It has no words.</summary>
    Empty,

    /// <summary>It has pictures of pages and no text.</summary>
    Scan,

    /// <summary>It needs a password.</summary>
    Locked,

    /// <summary>It is damaged or cut short.</summary>
    Broken,

    /// <summary>It is in a format that is not read, such as .doc.</summary>
    OtherFormat,

    /// <summary>It is not in English.</summary>
    OtherLanguage,

    /// <summary>It passes a limit of size or nesting.</summary>
    TooLarge,

    /// <summary>It is English text about something else.</summary>
    NoByLaws,
}

/// <summary>A file that cannot be read as by-laws. The message is one sentence with the cause and what to do.</summary>
public sealed class DocumentException(DocumentProblem problem, string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The kind of problem.</summary>
    public DocumentProblem Problem { get; } = problem;
}
