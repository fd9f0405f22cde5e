namespace Apparat.ByLaws;

/// <summary>Takes the name of an organisation from the title of its by-laws.</summary>
internal static class OrganisationName
{
    private const string Rules = @"(rules|bye?[- ]?laws|constitution|statutes|articles( of \w+)?|charter)";
    private const string Around =
        $@"^(.{{0,40}}\b{Rules} (of|for) (the )?)?(?<name>.*?)([\s:,–-]*\b{Rules}( (and|&) {Rules})?(,? (as |adopted|amended|revised|\().*)?)?$";
    private const string General =
        "the|an?|of|and|by|name|title|article|section|part|preamble|contents|definitions|purposes?|objects|association|club|society|"
        + "organi[sz]ation|corporation|company|community|interest|private|limited|guarantee|companies|act|[0-9]+|[ivx]+";

    /// <summary>Null if it is only a heading, a legal form or a sentence about the document. The minutes then ask for the name.</summary>
    public static string? In(string title)
    {
        var name = ItemReader.Match(title, Around).Groups["name"].Value;
        return ItemReader.Match(name, $@"^(this|these)\b|^\W*(({General})\b\W*)*$").Success
            ? null
            : new FieldValue("organisation", name).Line;
    }
}
