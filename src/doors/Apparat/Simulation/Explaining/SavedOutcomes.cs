using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Apparat;

/// <summary>How the saved runs of each version ended, by its name. A version is read when it is first asked for.</summary>
[JsonConverter(typeof(Converter))]
internal sealed class SavedOutcomes(Dictionary<string, Lazy<RunOutcomes>> versions) : IReadOnlyDictionary<string, RunOutcomes>
{
    public int Count => versions.Count;

    public IEnumerable<string> Keys => versions.Keys;

    public IEnumerable<RunOutcomes> Values => versions.Values.Select(version => version.Value);

    /// <exception cref="JsonException">That version is damaged.</exception>
    public RunOutcomes this[string key] => versions[key].Value;

    public static SavedOutcomes Of(IEnumerable<KeyValuePair<string, RunOutcomes>> versions) =>
        new(versions.ToDictionary(version => version.Key, version => new Lazy<RunOutcomes>(version.Value)));

    public bool ContainsKey(string key) => versions.ContainsKey(key);

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out RunOutcomes value)
    {
        value = versions.GetValueOrDefault(key)?.Value;
        return value is not null;
    }

    public IEnumerator<KeyValuePair<string, RunOutcomes>> GetEnumerator() =>
        Keys.Select(name => KeyValuePair.Create(name, this[name])).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal sealed class Converter : JsonConverter<SavedOutcomes>
    {
        public override SavedOutcomes Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            if (reader.TokenType != JsonTokenType.StartObject)
                throw new JsonException();
            var unread = new Dictionary<string, Lazy<RunOutcomes>>();
            foreach (var version in JsonElement.ParseValue(ref reader).EnumerateObject())
                unread[version.Name] = new(() =>
                    version.Value.Deserialize(PrecomputedResultsJson.Default.RunOutcomes) ?? throw new JsonException()
                );
            return new(unread);
        }

        public override void Write(Utf8JsonWriter writer, SavedOutcomes value, JsonSerializerOptions options)
        {
            writer.WriteStartObject();
            foreach (var (name, runs) in value)
            {
                writer.WritePropertyName(name);
                JsonSerializer.Serialize(writer, runs, PrecomputedResultsJson.Default.RunOutcomes);
            }
            writer.WriteEndObject();
        }
    }
}
