using System.Reflection;
using System.Runtime.CompilerServices;

namespace Apparat.Tests;

/// <summary>What is public is promised to users. It stands in one list, so that every change to it is read before it is committed.</summary>
public sealed class PublicSurfaceFacts
{
    private const int MostTypes = 400;
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Type[] PublicTypes =
    [
        .. Repository
            .Projects.Keys.Select(project => Path.Combine(AppContext.BaseDirectory, $"{project}.dll"))
            .Where(File.Exists)
            .SelectMany(file => Assembly.LoadFrom(file).GetExportedTypes())
            .OrderBy(type => type.FullName, StringComparer.Ordinal),
    ];

    [Fact]
    public void The_list_has_every_public_type_with_its_members() =>
        Golden.Holds(string.Concat(PublicTypes.Select(Entry)), "docs", "reference", "public-types.txt");

    [Fact]
    public void Few_types_are_public() => Assert.InRange(PublicTypes.Length, 1, MostTypes);

    private static string Entry(Type type) =>
        $"{type.FullName}\n"
        + string.Concat(
            type.GetMembers(Declared).Select(Line).OfType<string>().Order(StringComparer.Ordinal).Select(line => $"    {line}\n")
        );

    // Null for what users cannot reach, and for what the compiler adds to every record.
    private static string? Line(MemberInfo member) =>
        member switch
        {
            _ when member.IsDefined(typeof(CompilerGeneratedAttribute)) => null,
            PropertyInfo { GetMethod: { IsPublic: true } or { IsFamily: true } } property =>
                $"{property.Name}: {NameOf(property.PropertyType)}",
            FieldInfo { IsPublic: true, IsSpecialName: false } field => field.DeclaringType!.IsEnum
                ? field.Name
                : $"{field.Name}: {NameOf(field.FieldType)}",
            ConstructorInfo { IsPublic: true } constructor => $"new({Parameters(constructor)})",
            MethodInfo { IsSpecialName: false } method when method.IsPublic || method.IsFamily =>
                $"{method.Name}({Parameters(method)}): {NameOf(method.ReturnType)}",
            _ => null,
        };

    private static string Parameters(MethodBase method) =>
        string.Join(", ", method.GetParameters().Select(parameter => $"{NameOf(parameter.ParameterType)} {parameter.Name}"));

    private static string NameOf(Type type) =>
        type.IsGenericType ? $"{type.Name.Split('`')[0]}<{string.Join(", ", type.GetGenericArguments().Select(NameOf))}>" : type.Name;
}
