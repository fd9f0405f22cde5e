namespace Apparat.Tests;

/// <summary>Lets a test hand the engine a word that stands in no charter.</summary>
internal static class HandMadeRules
{
    public static PowerEffects Compiled(this Power power) => new(power, []);

    public static RuleEffects Compiled(this Rule rule) => RuleEffects.Of(rule, []);
}
