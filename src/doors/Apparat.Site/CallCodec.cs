using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Apparat.Site;

/// <summary>
/// Finds the type of a call, and writes a reply. Given a whole call or reply, the serializer would first prepare the types of all
/// calls and all answers, which takes a browser more than a second.
/// </summary>
internal static class CallCodec
{
    private const int LongestStart = 64;

    /// <summary>The type that a request names; null if it is not one of that family of calls.</summary>
    public static Type? TypeOf(string request, Type family, JsonSerializerContext context)
    {
        var name = NameOf(request);
        foreach (var call in Unprepared(family, context).PolymorphismOptions!.DerivedTypes)
        {
            if (Equals(call.TypeDiscriminator, name))
                return call.DerivedType;
        }
        return null;
    }

    public static string Write(object reply, JsonSerializerContext context)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using var writer = new Utf8JsonWriter(bytes);
        writer.WriteStartObject();
        foreach (var property in Unprepared(reply.GetType(), context).Properties)
        {
            if (property.Get!(reply) is not { } value)
                continue;
            writer.WritePropertyName(property.Name);
            JsonSerializer.Serialize(writer, value, property.PropertyType, context);
        }
        writer.WriteEndObject();
        writer.Flush();
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    private static JsonTypeInfo Unprepared(Type type, JsonSerializerContext context) =>
        ((IJsonTypeInfoResolver)context).GetTypeInfo(type, context.Options)!;

    // The name of a call is the value of its first field.
    private static string? NameOf(string request)
    {
        var start = new Utf8JsonReader(
            Encoding.UTF8.GetBytes(request[..Math.Min(request.Length, LongestStart)]),
            isFinalBlock: false,
            default
        );
        return start.Read() && start.Read() && start.Read() && start.TokenType == JsonTokenType.String ? start.GetString() : null;
    }
}
