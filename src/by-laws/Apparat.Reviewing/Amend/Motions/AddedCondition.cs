namespace Apparat.Reviewing;

/// <summary>Words a tested change that only adds a condition, and so needs to strike nothing.</summary>
internal static class AddedCondition
{
    /// <summary>Null if the change would contradict the old words.</summary>
    public static string? For(TestedChange change)
    {
        var (counterweight, body) = (Counterweight.In(change.Rules), change.Rules.The(change.Safeguard.Body));
        var others = counterweight.IsIndependent ? "[name an independent body]" : counterweight.Words;
        return change.Safeguard.Kind switch
        {
            SafeguardKind.ConsentToAmend => $"No amendment takes effect without the approval of {others}.",
            SafeguardKind.ConsentToAdd => $"However, no extra seat on {body} may be created or filled without the approval of {others}.",
            SafeguardKind.WaitingPeriod => $"A new member may vote only after {Safeguard.DaysOfWaiting} days of membership.",
            _ => null,
        };
    }
}
