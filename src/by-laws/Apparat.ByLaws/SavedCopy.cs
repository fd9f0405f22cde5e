using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>The unpacked zip of the site's "Save a copy". What its user has set there holds here too.</summary>
/// <param name="Folder">Where it was unpacked.</param>
/// <param name="Documents">The paths of the by-laws, the main one first.</param>
internal sealed record SavedCopy(string Folder, string[] Documents)
{
    private const string IndexName = "apparat.json";
    private const int Format = 1;

    public string IndexPath => Path.Combine(Folder, IndexName);

    /// <summary>Null if the folder is no copy.</summary>
    /// <exception cref="AnswersException">Its index is damaged, or from a later version.</exception>
    public static SavedCopy? In(string folder) => Read(Path.Combine(folder, IndexName), index =>
            // Any command's JSON may have been saved under this name.
            index is not JsonObject
            || index["format"] is not { } format
            || index["documents"] is not JsonArray names
                ? null
            : (int)format > Format ? throw new AnswersException($"{IndexName} is from a newer Apparat. Install that to open this copy.")
            : new SavedCopy(folder, [.. names.GetValues<string>().Select(name => Path.Combine(folder, Path.GetFileName(name)))]));

    /// <summary>The copy whose main document this is; null if there is none.</summary>
    public static SavedCopy? Of(string document) =>
        Path.GetDirectoryName(document) is { } folder
        && In(folder) is { Documents: [var main, ..] } copy
        && Path.GetFileName(main) == Path.GetFileName(document)
            ? copy
            : null;

    /// <summary>The law, sizes and readings that were chosen on the site. Motions that were only being tried are left out.</summary>
    public static ImportChoices ChoicesFor(string document, DateOnly today) =>
        (Of(document) is { } copy ? Read(copy.IndexPath, index => ChoicesIn(index["choices"], today)) : null) ?? new(today);

    /// <summary>Reads a file of settings; null if there is none.</summary>
    /// <exception cref="AnswersException">It is damaged.</exception>
    public static T? Read<T>(string file, Func<JsonNode, T?> read)
        where T : class
    {
        // A copy has no links, and one could lead out of the folders that an assistant may read.
        if (new FileInfo(file) is not { Exists: true, Length: > 0, LinkTarget: null })
            return null;
        try
        {
            using var text = new StreamReader(new MemoryStream(InputFile.Read(file)));
            return JsonNode.Parse(text.ReadToEnd()) is { } settings ? read(settings) : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or FormatException or ArgumentException)
        {
            throw new AnswersException(
                $"{file} is damaged. Unpack the saved copy again, or remove this file to go on without its settings."
            );
        }
    }

    private static ImportChoices ChoicesIn(JsonNode? choices, DateOnly today) =>
        new(today)
        {
            Sentences = Entries(choices?["readings"], rules => rules.AsArray().GetValues<string>().ToImmutableArray()),
            Sizes = Entries(choices?["sizes"], size => (int)size),
            Law = (string?)choices?["law"],
            Turnout = (double?)choices?["turnout"],
        };

    private static ImmutableDictionary<string, T> Entries<T>(JsonNode? map, Func<JsonNode, T> read) =>
        (map?.AsObject() ?? []).ToImmutableDictionary(entry => entry.Key, entry => read(entry.Value ?? throw new JsonException()));
}
