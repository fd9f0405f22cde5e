using System.Text;

namespace Apparat.History;

/// <summary>The file beside an essay that keeps a language model's reply.</summary>
internal sealed class ModelReplyFile(string essay)
{
    public string Path { get; } = $"{essay}.reply";

    /// <summary>Whether something has its name that is no saved reply. A link never is one, since it may lead anywhere.</summary>
    private bool IsInTheWay => new FileInfo(Path).LinkTarget is not null || (System.IO.Path.Exists(Path) && Read() is null);

    /// <summary>Null if there is none.</summary>
    public string? Read()
    {
        // A pipe has no length, and reading it would wait for ever.
        if (new FileInfo(Path) is not { Exists: true, LinkTarget: null, Length: > 0 })
            return null;
        var text = Encoding.UTF8.GetString(InputFile.Read(Path)).TrimStart('\uFEFF');
        return text.StartsWith($"{EssayRequest.Heading}|", StringComparison.Ordinal) ? text : null;
    }

    /// <exception cref="IOException">Another file has its name.</exception>
    public void RequireRoom()
    {
        if (IsInTheWay)
            throw new IOException($"{Path} already exists, and is no reply that Apparat saved. Give that file another name.");
    }

    /// <exception cref="IOException">It could not be written, and is as it was.</exception>
    public void Write(string reply)
    {
        RequireRoom();
        WholeFile.Write(Path, reply);
    }
}
