using System.Text;

namespace Apparat;

/// <summary>A last field of a JSON object on one line, which shows that nothing before it was changed since it was written.</summary>
internal static class JsonChecksum
{
    // Raise it when saved results get another layout. A file of the old one is then checked as if it had been edited.
    private const ulong Layout = 1;

    public static string AddTo(string json) => json[..^1] + EndOf(Encoding.UTF8.GetBytes(json[..^1]));

    public static bool Matches(ReadOnlySpan<byte> file)
    {
        var start = file.LastIndexOf(",\"checksum\":"u8);
        return start >= 0 && Encoding.UTF8.GetString(file[start..]).TrimEnd() == EndOf(file[..start]);
    }

    private static string EndOf(ReadOnlySpan<byte> before)
    {
        var sum = new FingerprintBuilder();
        sum.Add(Layout);
        sum.Add(before);
        return $",\"checksum\":\"{sum.Value}\"}}";
    }
}
