using System.Globalization;

namespace Apparat.LanguageModels;

/// <summary>Decides whether a request that a server turned down is sent again, and when.</summary>
internal static class RetryPolicy
{
    private const int MostAttempts = 3;
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(2);

    /// <summary>The pause before the next attempt, or null if there is to be none. The first attempt has the number 1.</summary>
    public static TimeSpan? PauseAfter(HttpResponseMessage response, ServerError error, int attempt, DateTimeOffset now)
    {
        var mayPass = IsAdvised(response) ?? (int)response.StatusCode is 408 or 409 or 429 or >= 500;
        if (!mayPass || UsualPause(attempt) is not { } usual)
            return null;
        var pause = AskedFor(response, now) ?? error.RetryDelay ?? usual;
        if (pause > LongestPause)
            return null;
        return pause < TimeSpan.Zero ? TimeSpan.Zero : pause;
    }

    /// <summary>The same where no answer came. A server that is not there at all will not be there in a moment.</summary>
    public static TimeSpan? PauseAfter(Exception failure, int attempt) =>
        failure is HttpRequestException { InnerException: IOException } ? UsualPause(attempt) : null;

    private static TimeSpan? UsualPause(int attempt) => attempt < MostAttempts ? TimeSpan.FromSeconds(1 << attempt) : null;

    private static bool? IsAdvised(HttpResponseMessage response) =>
        response.Headers.TryGetValues("x-should-retry", out var values) && bool.TryParse(values.First(), out var should) ? should : null;

    private static TimeSpan? AskedFor(HttpResponseMessage response, DateTimeOffset now) =>
        response.Headers.TryGetValues("retry-after-ms", out var values)
        && int.TryParse(values.First().Split('.')[0], CultureInfo.InvariantCulture, out var milliseconds)
            ? TimeSpan.FromMilliseconds(milliseconds)
            : response.Headers.RetryAfter?.Delta ?? (response.Headers.RetryAfter?.Date - now);
}
