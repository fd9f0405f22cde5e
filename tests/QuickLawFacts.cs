using System.Reflection;

namespace Apparat.Tests;

/// <summary>Tests.props puts this into every project of tests.</summary>
public sealed class QuickLawFacts
{
    [Fact]
    public void No_class_of_laws_is_wholly_slow() =>
        Assert.Empty(
            from type in typeof(QuickLawFacts).Assembly.GetExportedTypes()
            where type.Name.EndsWith("Laws", StringComparison.Ordinal)
            where IsSlow(type) || type.GetMethods().Where(method => method.IsDefined(typeof(FactAttribute))).All(IsSlow)
            select type.Name
        );

    private static bool IsSlow(MemberInfo member) =>
        member.GetCustomAttributes<TraitAttribute>().Any(trait => trait is { Name: "Speed", Value: "Slow" });
}
