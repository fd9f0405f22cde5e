namespace Apparat.Files;

/// <summary>Other programs, for the files that Apparat cannot read alone. A browser has none.</summary>
/// <remarks>
/// Each method gives null if its program is not installed, and no bytes if the program cannot read the file. If the program lacks something
/// else, it throws an <see cref="IOException"/> whose message is the advice, such as "install its English data".
/// </remarks>
internal interface IDocumentPrograms
{
    /// <summary>Turns an old Word file (.doc) into a .docx file.</summary>
    /// <exception cref="TimeoutException">It took too long.</exception>
    byte[]? ConvertToDocx(byte[] doc, CancellationToken cancel);

    /// <summary>Recognises the text in a PNG, JPEG or TIFF picture, and gives a PDF with each word in its place.</summary>
    /// <remarks>Guessing which way is up takes longer and can turn an upright page over, so it is only the second try.</remarks>
    /// <exception cref="TimeoutException">It took too long.</exception>
    byte[]? Recognise(byte[] picture, bool mayBeTurned, CancellationToken cancel);

    /// <summary>Draws a page of a PDF, counted from 1, as a picture for <see cref="Recognise"/>.</summary>
    /// <exception cref="TimeoutException">It took too long.</exception>
    byte[]? Draw(byte[] pdf, int page, CancellationToken cancel);
}
