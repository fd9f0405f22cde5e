namespace Apparat.LanguageModels;

/// <summary>
/// The body of a server's answer. It limits the length of one message, which the parsers of .NET do not. It ends with a blank line, so
/// that an error counts even if the server hangs up right after it.
/// </summary>
internal sealed class ReplyStream(Stream body) : Stream
{
    /// <summary>Ollama's description of a model is the longest honest message, with some hundred kilobytes.</summary>
    public const int LongestMessage = 4 << 20;

    private readonly MemoryStream _ending = new("\n\n"u8.ToArray());

    /// <summary>What was read since <see cref="EndMessage"/> was last called.</summary>
    public MemoryStream Pending { get; } = new();

    public override bool CanRead => true;
    public override bool CanSeek => false;
    public override bool CanWrite => false;
    public override long Length => throw new NotSupportedException();
    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public void EndMessage() => Pending.SetLength(0);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var count = await body.ReadAsync(buffer, cancellationToken);
        Pending.Write(buffer.Span[..count]);
        if (Pending.Length > LongestMessage)
            throw ModelFailureWording.ReplyTooLong();
        return count > 0 ? count : _ending.Read(buffer.Span);
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Flush() { }
}
