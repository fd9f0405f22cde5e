namespace Apparat.Scenarios;

/// <summary>No recorded seat is given, not even by a recorded start.</summary>
internal sealed record ReplayNothing : Amendment
{
    public const string Sentence = "the record does not hold";

    public override Scenario Apply(Scenario scenario) => scenario with { ReplayUntil = null };

    public override string Describe(Scenario scenario) => Sentence;

    public override string InWords(Scenario scenario) => "all seats simulated from the first day";
}
