using System.Globalization;

namespace Apparat.Tests;

/// <summary>How many samples a law gets: a few, or all of them as many times as <c>APPARAT_LAWS</c> says.</summary>
internal static class SampleCount
{
    private static readonly int Times = int.TryParse(
        Environment.GetEnvironmentVariable("APPARAT_LAWS"),
        CultureInfo.InvariantCulture,
        out var times
    )
        ? times
        : 0;

    /// <summary>Unless it is given, a few is one in twenty, and from 2 to 100.</summary>
    public static int Of(int many, int? few = null) => Times > 0 ? many * Times : few ?? Math.Clamp(many / 20, 2, 100);
}
