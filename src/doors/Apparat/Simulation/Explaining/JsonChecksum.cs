using System.Text;

namespace Apparat;

/// <summary>A last field of a JSON object on one line, which shows that nothing before it was changed since it was written.</summary>
internal static class JsonChecksum
{
    // Part of every checksum that users have stored. With another value, their files would count as edited.
    private const ulong Layout = 1;

    public static string AddTo(string json) => json[..^1] + EndOf(Encoding.UTF8.GetBytes(json[..^1]));

    public static bool Matches(ReadOnlySpan<byte> file)
    {
        var start = file.LastIndexOf(",\"checksum\":"u8);
        return start >= 0 && Encoding.UTF8.GetString(file[start..]).TrimEnd() == EndOf(file[..start]);
    }

    /// <summary>Whether it has a checksum that does not match. A file from before the checksum has none.</summary>
    public static bool Fails(ReadOnlySpan<byte> file) => file.LastIndexOf("\"checksum\":"u8) >= 0 && !Matches(file);

    private static string EndOf(ReadOnlySpan<byte> before)
    {
        var sum = new FingerprintBuilder();
        sum.Add(Layout);
        sum.Add(before);
        return $",\"checksum\":\"{sum.Value}\"}}";
    }
}
