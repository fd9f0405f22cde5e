namespace Apparat.Tests;

internal static class Answerers
{
    public static Answerer For(ScenarioDraft draft, CancellationToken cancel = default) => new(draft.Reading, () => draft.Scenario, cancel);
}
