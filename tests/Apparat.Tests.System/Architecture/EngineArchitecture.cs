using System.Reflection;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Apparat.Tests;

/// <summary>Each mechanism of the engine has the state it needs, and no way to the rest.</summary>
public sealed class EngineArchitecture
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    // The folder of the engine in which each of its types is declared.
    private static readonly Dictionary<string, string> Folders = (
        from source in Repository.Sources
        let path = source.Path.Split(Path.DirectorySeparatorChar)
        where path is [_, _, "Apparat.Simulation", _, _]
        from type in CSharpSyntaxTree.ParseText(source.Text).GetRoot().DescendantNodes(node => node is not BaseTypeDeclarationSyntax)
        where type is BaseTypeDeclarationSyntax
        select (((BaseTypeDeclarationSyntax)type).Identifier.Text, path[3])
    )
        .Distinct()
        .ToDictionary();

    private static readonly Type[] Parts =
    [
        .. typeof(SimulationState)
            .Assembly.GetTypes()
            .Where(t => FolderOf(t) is not (null or "Running" or "Compilation" or "Ensembles" or "Tracing" or "Storage")),
    ];

    [Fact]
    public void Only_the_loop_the_view_and_the_observers_know_the_whole_run()
    {
        var running = Folders.Where(type => type.Value == "Running").Select(type => type.Key).ToList();
        Assert.Equal(
            [
                "AllianceReasons",
                "FinalStateFingerprint",
                "Histories",
                "LeaderDrawColumns",
                "LocalRunner",
                "MachineInOneRun",
                "MotionReasons",
                "ObservedColumns",
                "ReasonFinder",
                "RecordedMotionForecaster",
                "RunRecorder",
                "RunSituation",
                "SceneWatcher",
                "SeatRecorder",
                "SimulationState",
                "SteeredRun",
                "Suppositions",
                "SwingFinder",
                "TurnLoop",
            ],
            Repository
                .Sources.Where(s =>
                    running.Any(name => s.Text.Contains(name, StringComparison.Ordinal)) && NamesIn(s.Text).Overlaps(running)
                )
                .Select(s => Path.GetFileName(s.Path).Split('.')[0])
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void No_parts_hold_each_other_in_a_circle()
    {
        var left = Parts.Where(p => !p.IsNested && !p.IsEnum).ToHashSet();
        Assert.True(left.Count > 50);
        while (left.FirstOrDefault(p => !Held(p).Any(left.Contains)) is { } lowest)
            left.Remove(lowest);
        Assert.Empty(left);
    }

    [Fact]
    public void Only_the_owners_of_state_report_that_it_changed() =>
        Assert.Equal(
            [
                "AllianceSlateShares",
                "BranchMembership",
                "ClientOffices",
                "DocumentsHeardInPart",
                "ElectorClasses",
                "LoyaltyTable",
                "NewMemberCohorts",
                "Population",
                "ProvisionCompliance",
                "RunJournal",
                "SeatTable",
            ],
            Repository
                .Sources.Where(s =>
                    new[] { "Minds", "Seating", "Powers" }.Any(what => s.Text.Contains($".{what}Changed(", StringComparison.Ordinal))
                )
                .Select(s => Path.GetFileNameWithoutExtension(s.Path))
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public void State_holds_no_mechanism() =>
        Assert.All(Parts.Where(p => FolderOf(p) == "State").SelectMany(Held).Intersect(Parts), held =>
            Assert.Equal("State", FolderOf(held))
        );

    [Fact]
    public void Mechanisms_hold_effects_and_no_sentences()
    {
        Type[] families = [typeof(Rule), typeof(Power), typeof(Limit), typeof(SelectionRule), typeof(Tail)];
        Assert.Empty(Parts.Append(typeof(RuleEffects)).SelectMany(Held).Intersect(families));
    }

    private static string? FolderOf(Type type) =>
        type.DeclaringType is { } outer ? FolderOf(outer) : Folders.GetValueOrDefault(type.Name.Split('`')[0]);

    private static HashSet<string> NamesIn(string code) => [.. SyntaxFactory.ParseTokens(code).Select(token => token.Text)];

    private static IEnumerable<Type> Held(Type type) => type.GetFields(Declared).SelectMany(f => Within(f.FieldType));

    private static IEnumerable<Type> Within(Type type) =>
        type.GetElementType() is { } element ? Within(element) : type.GenericTypeArguments.SelectMany(Within).Prepend(type);
}
