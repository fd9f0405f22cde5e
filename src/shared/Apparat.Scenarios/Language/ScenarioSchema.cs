using System.Text.Json.Nodes;

namespace Apparat.Scenarios;

/// <summary>The JSON Schema of scenario files (draft 7), for editors that complete and check YAML; written from the shapes the reader reads by.</summary>
internal static class ScenarioSchema
{
    /// <summary>The schema as text. Clause numbers and other keys are text: 3.1 and 3.10 differ.</summary>
    public static string Text(Lexicon lexicon)
    {
        var whole = Of(ScenarioShapes.Scenario, lexicon);
        var counts = new Dictionary<string, int>();
        Count(whole, counts);
        var definitions = new JsonObject();
        var root = (JsonObject)Shortened(whole, counts, definitions, [])!;
        root["definitions"] = definitions;
        root.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        root.Insert(1, "title", "Scenario of Apparat");
        return JsonRenderer.Text(root);
    }

    // What stands in several places is written once and referred to.
    private const int WorthNaming = 250;

    private static void Count(JsonNode? node, Dictionary<string, int> counts)
    {
        if (node is JsonObject schema && Body(schema) is { Length: > WorthNaming } body)
            counts[body] = counts.GetValueOrDefault(body) + 1;
        foreach (var child in Children(node))
            Count(child, counts);
    }

    private static JsonNode? Shortened(
        JsonNode? node,
        Dictionary<string, int> counts,
        JsonObject definitions,
        Dictionary<string, string> named
    )
    {
        switch (node)
        {
            case JsonArray list:
                return JsonArrays.Of(list, n => Shortened(n, counts, definitions, named));
            case JsonObject schema:
                var body = Body(schema);
                if (counts.GetValueOrDefault(body) < 2)
                    return Members(schema);
                if (!named.TryGetValue(body, out var name))
                {
                    name = named[body] = Name((string?)schema["description"] ?? "schema", definitions);
                    // Taken from now on: a schema inside may have the same description.
                    definitions[name] = null;
                    definitions[name] = Members(schema);
                }
                var reference = new JsonObject { ["allOf"] = new JsonArray(new JsonObject { ["$ref"] = $"#/definitions/{name}" }) };
                if (schema["description"] is { } description)
                    reference["description"] = description.DeepClone();
                return reference;
            default:
                return node?.DeepClone();
        }

        JsonObject Members(JsonObject schema) =>
            new(schema.Select(m => KeyValuePair.Create(m.Key, Shortened(m.Value, counts, definitions, named))));
    }

    private static IEnumerable<JsonNode?> Children(JsonNode? node) =>
        node switch
        {
            JsonArray list => list,
            JsonObject schema => schema.Select(m => m.Value),
            _ => [],
        };

    // A schema without its description; empty for an object that is none, such as the list of properties.
    private static string Body(JsonObject schema) =>
        schema["description"] is JsonValue
            ? new JsonObject(
                schema.Where(m => m.Key != "description").Select(m => KeyValuePair.Create(m.Key, m.Value?.DeepClone()))
            ).ToJsonString()
            : "";

    private static string Name(string description, JsonObject definitions)
    {
        var words = string.Concat(description.Select(c => char.IsAsciiLetterOrDigit(c) ? c : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var name = string.Join('-', words.Take(5)).ToLowerInvariant();
        return definitions.ContainsKey(name) ? $"{name}-{definitions.Count}" : name;
    }

    private static JsonObject Of(ValueShape shape, Lexicon lexicon)
    {
        var schema = shape switch
        {
            TextShape { Choices: { IsDefaultOrEmpty: false } choices } => new JsonObject { ["enum"] = JsonArrays.Of(choices) },
            TextShape { Pattern: { } pattern } => new JsonObject { ["type"] = "string", ["pattern"] = pattern },
            TextShape => Types("string", "number", "boolean"),
            NumberShape => Types("number", "string"),
            WholeNumberShape => Types("integer", "string"),
            DateShape => new JsonObject { ["type"] = "string", ["pattern"] = @"^\d{4}-\d{2}-\d{2}$" },
            FlagShape => new JsonObject { ["enum"] = new JsonArray(true, false, "yes", "no") },
            SentenceShape sentence => Sentence(sentence, lexicon),
            ListShape list => new JsonObject
            {
                ["anyOf"] = new JsonArray(
                    Of(list.Item, lexicon),
                    new JsonObject { ["type"] = "array", ["items"] = Of(list.Item, lexicon) },
                    Types("null")
                ),
            },
            NamedEntriesShape names => Names(names, lexicon),
            FieldsShape fields => Fields(fields, lexicon),
            EitherShape either => new JsonObject { ["anyOf"] = JsonArrays.Of(either.Shapes, s => Of(s, lexicon)) },
        };
        schema["description"] = shape.Meaning;
        return schema;
    }

    private static JsonObject Names(NamedEntriesShape names, Lexicon lexicon)
    {
        var schema = Types("object", "null");
        if (names.KeyPattern is { } pattern)
        {
            schema["patternProperties"] = new JsonObject { [pattern] = OrNull(names.Value, lexicon) };
            schema["additionalProperties"] = false;
        }
        else
            schema["additionalProperties"] = OrNull(names.Value, lexicon);
        return schema;
    }

    private static JsonObject Fields(FieldsShape fields, Lexicon lexicon)
    {
        var schema = new JsonObject { ["type"] = "object" };
        schema["properties"] = new JsonObject(
            fields.Keys.SelectMany(k => BothNames(k.Key).Select(name => KeyValuePair.Create(name, (JsonNode?)OrNull(k.Shape, lexicon))))
        );
        if (fields.Ending is { } ending)
            schema["patternProperties"] = new JsonObject
            {
                [$"({string.Join('|', BothNames(ending))})$"] = Of(new NumberShape("how often a condition is really followed"), lexicon),
            };
        schema["additionalProperties"] = false;
        if (fields.Instead is { } instead)
            schema["anyOf"] = new JsonArray(Complete(fields), new JsonObject { ["required"] = JsonArrays.Of([instead]) });
        else if (!fields.Required.IsEmpty && !fields.InParts)
            Require(schema, fields);
        return schema;
    }

    // All that must be there, inside too, when nothing is left to another file.
    private static JsonObject Complete(FieldsShape fields)
    {
        var schema = Require(new JsonObject(), fields);
        schema["properties"] = new JsonObject(
            fields
                .Keys.Where(k => k.Shape is FieldsShape { InParts: true })
                .Select(k => KeyValuePair.Create(k.Key, (JsonNode?)Require(new JsonObject(), (FieldsShape)k.Shape)))
        );
        return schema;
    }

    // Of a key with two names either will do.
    private static JsonObject Require(JsonObject schema, FieldsShape fields)
    {
        schema["required"] = JsonArrays.Of(fields.Required.Where(k => KeyAliases.Older(k) is null));
        if (fields.Required.Where(k => KeyAliases.Older(k) is not null).ToList() is { Count: > 0 } either)
            schema["allOf"] = new JsonArray([
                .. either.Select(k => new JsonObject
                {
                    ["anyOf"] = new JsonArray([.. BothNames(k).Select(name => new JsonObject { ["required"] = JsonArrays.Of([name]) })]),
                }),
            ]);
        return schema;
    }

    private static string[] BothNames(string key) => KeyAliases.Older(key) is { } older ? [key, older] : [key];

    // A key with nothing behind it is as good as none.
    private static JsonObject OrNull(ValueShape shape, Lexicon lexicon)
    {
        var schema = Of(shape, lexicon);
        switch (schema["type"])
        {
            case JsonArray types:
                if (!types.Any(t => (string?)t == "null"))
                    types.Add((JsonNode)"null");
                break;
            case JsonValue one:
                schema["type"] = new JsonArray((string?)one, "null");
                break;
            default:
                if (schema["anyOf"] is JsonArray any && !any.Any(a => a?["type"] is JsonArray t && t.Any(x => (string?)x == "null")))
                    any.Add((JsonNode)Types("null"));
                else if (schema["enum"] is JsonArray values)
                    values.Add(null);
                break;
        }
        return schema;
    }

    private static JsonObject Sentence(SentenceShape shape, Lexicon lexicon)
    {
        var schema = Types("string");
        schema["examples"] = JsonArrays.Of(
            lexicon
                .Entries.Where(e => e.Sentence.Example is not null && shape.Families.Any(f => f.IsAssignableFrom(e.Type)))
                .Select(e => e.Sentence.Example!)
                .Distinct()
        );
        return schema;
    }

    private static JsonObject Types(params string[] types) => new() { ["type"] = types.Length == 1 ? types[0] : JsonArrays.Of(types) };
}
