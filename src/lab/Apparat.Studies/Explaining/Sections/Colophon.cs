namespace Apparat.Studies;

/// <summary>The last lines: what made it, and how to get it again.</summary>
internal static class Colophon
{
    public static ImmutableArray<string> Of(ExplanationWording t)
    {
        var a = t.Answer;
        return
        [
            $"To repeat this: {t.Frame.Command}",
            t.Frame.Program,
            Invariant($"Seed {a.Seed}; {a.Histories} runs of {a.Worlds.Length} versions; fingerprint {a.Fingerprint}."),
            .. t.Frame.Companions is { } more
                ? (string[])
                    [Invariant($"Further answers: {more.Histories} runs of {more.Worlds.Length} versions; fingerprint {more.Fingerprint}.")]
                : [],
            $"Scenario \"{a.Scenario.Name}\"{(a.Scenario.Digest.Length > 0 ? $", digest {a.Scenario.Digest}" : "")}.",
        ];
    }
}
