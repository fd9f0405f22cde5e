using System.Globalization;

namespace Apparat.LanguageModels.Servers;

/// <summary>Decides whether a request that a server turned down is sent again, and when.</summary>
internal static class RetryPolicy
{
    private const int MostAttempts = 3;
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(2);

    /// <summary>The pause before the next attempt, or null if there is to be none. The first attempt has the number 1.</summary>
    public static TimeSpan? PauseAfter(HttpResponseMessage response, ServerError error, int attempt, DateTimeOffset now)
    {
        var mayPass = (int)response.StatusCode is 408 or 409 or 429 or >= 500;
        if (!mayPass || attempt == MostAttempts)
            return null;
        var pause = AskedFor(response, now) ?? error.RetryDelay ?? TimeSpan.FromSeconds(1 << attempt);
        if (pause > LongestPause)
            return null;
        return pause < TimeSpan.Zero ? TimeSpan.Zero : pause;
    }

    private static TimeSpan? AskedFor(HttpResponseMessage response, DateTimeOffset now) =>
        response.Headers.TryGetValues("retry-after-ms", out var values)
        && int.TryParse(values.First().Split('.')[0], CultureInfo.InvariantCulture, out var milliseconds)
            ? TimeSpan.FromMilliseconds(milliseconds)
            : response.Headers.RetryAfter?.Delta ?? (response.Headers.RetryAfter?.Date - now);
}
