using System.Text;
using System.Text.Json.Serialization.Metadata;

namespace Apparat.Tests;

/// <summary>The page's TypeScript types are written from the engine's records, so its compiler notices when one changes.</summary>
public sealed class PageTypes
{
    private readonly List<Type> _named = [typeof(Call), typeof(Reply)];

    [Fact]
    public void The_types_of_the_page_are_those_of_the_engine()
    {
        var text = new StringBuilder(
            "// Written from Apparat.Site by the test PageTypes. To update it, run that test with APPARAT_RECORD=1.\n\n"
        );
        text.Append(FormattableString.Invariant($"export const mostBytes = {DocumentReader.MostBytes};\n"));
        for (var i = 0; i < _named.Count; i++)
            text.Append('\n').Append(Declaration(CallJson.Default.GetTypeInfo(_named[i])!)).Append('\n');

        Golden.Holds(text.ToString(), "src", "doors", "Apparat.Browser", "page", "engine", "calls.ts");
    }

    private string Declaration(JsonTypeInfo info)
    {
        if (info.Type.IsEnum)
            return $"export type {info.Type.Name} = {string.Join(" | ", Enum.GetNames(info.Type).Select(name => $"\"{name}\""))};";
        if (info.PolymorphismOptions is { } union)
        {
            var cases = union.DerivedTypes.Select(d =>
                $"\n  | ({{ {union.TypeDiscriminatorPropertyName}: \"{d.TypeDiscriminator}\" }} & {Name(d.DerivedType)})"
            );
            return $"export type {info.Type.Name} ={string.Concat(cases)};";
        }
        var properties = info.Properties.Select(p => $"  {p.Name}{(p.IsGetNullable ? "?" : "")}: {Name(p.PropertyType)};\n");
        return $"export interface {info.Type.Name} {{\n{string.Concat(properties)}}}";
    }

    private string Name(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        var info = CallJson.Default.GetTypeInfo(type)!;
        if (info.ElementType is { } element)
            return info.KeyType is null ? $"{Name(element)}[]" : $"Record<string, {Name(element)}>";
        if (type.IsPrimitive || type == typeof(decimal))
            return type == typeof(bool) ? "boolean" : "number";
        if (info.Kind == JsonTypeInfoKind.None && !type.IsEnum)
            return "string";
        if (!_named.Contains(type))
            _named.Add(type);
        return type.Name;
    }
}
