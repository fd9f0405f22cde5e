namespace Apparat.Sentences;

/// <summary>What a verb does. Those from <see cref="Choose"/> on can give a link.</summary>
internal enum VerbMeaning
{
    Other,
    Is,
    Has,
    Consist,
    Form,
    Govern,

    Choose,
    Nominate,
    Approve,
    Bar,
    Admit,
    Remove,
    Replace,
}

/// <summary>A verb of <c>link-verbs.txt</c> with its forms. A spelling that English lacks, such as "electted", does no harm.</summary>
internal sealed class LinkVerb
{
    public LinkVerb(VerbMeaning act, string entry)
    {
        var parts = entry.Split('+');
        var forms = parts[0].Split('/');
        (Act, Plain, Nouns) = (act, forms[0], parts[1..]);
        var (stem, doubled) = (Plain.TrimEnd('e'), Plain + Plain[^1]);
        Participles = forms.Length > 1 ? forms[1..] : [$"{stem}ed", Plain[^1] == 'y' ? $"{Plain[..^1]}ied" : $"{doubled}ed"];
        Gerunds = [$"{stem}ing", $"{doubled}ing"];
    }

    public VerbMeaning Act { get; }

    public string Plain { get; }

    public string[] Participles { get; }

    public string[] Gerunds { get; }

    public string[] Nouns { get; }

    /// <summary>The forms that a pattern asks for by an ending.</summary>
    public string[] Forms(string ending) =>
        ending switch
        {
            "ed" => Participles,
            "ing" => Gerunds,
            "ion" => Nouns,
            _ => [Plain],
        };
}
