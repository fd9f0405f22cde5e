using System.Globalization;

namespace Apparat.Readers;

/// <summary>Writes a draft as YAML for people to edit, and remembers which body or sentence each line is about.</summary>
internal sealed class DraftYamlWriter(ImmutableSortedDictionary<string, string> edits)
{
    public const string BodiesPath = "bodies/";
    public const string ClausesPath = "clauses/";
    private const int Years = 10;

    private readonly List<(string Text, object? About)> lines = [];
    private readonly HashSet<string> paths = [];

    public static DraftYamlWriter Write(
        ImportedDocument source,
        ImportChoices choices,
        IReadOnlyList<DraftBody> bodies,
        IEnumerable<DraftSentence> sentences,
        string? law,
        ReadingChecks? checks
    )
    {
        var text = new DraftYamlWriter(choices.Edits);
        text.Add(
            $"# Drafted by \"apparat import\" from {string.Join(" and ", source.Document.FileNames.Select(YamlScalar.Quoted))}. Each sentence of the document is one clause."
        );
        text.Add("# Check each \"means\" against its \"says\". A clause with neither \"means\" nor \"aside\" is still open.");
        text.Add("# \"assumed\" lists what the document does not say: put in the real value and take it off the list.\n");
        text.Setting("scenario", YamlScalar.Of(source.Document.Title));
        text.Setting("from", choices.From.ToString("O", CultureInfo.InvariantCulture));
        text.Setting("until", choices.From.AddYears(Years).AddDays(-1).ToString("O", CultureInfo.InvariantCulture));
        if (law is not null)
            text.Setting("under", $"{{law: {YamlScalar.Of(law)}, as: {{{string.Join(", ", Roles(bodies))}}}}}");
        if (List([.. source.Document.Unread.Select(part => part.Notice)]) is { } unread)
            text.Setting("unread", unread);
        if (!source.Reading.Attributes.IsEmpty)
            text.Setting("attributes", $"{{{string.Join(", ", source.Reading.Attributes.Select(name => $"{YamlScalar.Of(name)}: []"))}}}");
        text.OtherEdits(path => !path.Contains('/', StringComparison.Ordinal));
        if (checks is not null)
            text.Checks(checks);

        text.Add("\nbodies:");
        foreach (var body in bodies.Where(body => !text.TakesEdit(BodiesPath + body.Source.Name)))
            text.Body(body);
        text.OtherEdits(path => path.StartsWith(BodiesPath, StringComparison.Ordinal));

        text.Add("\nclauses:");
        foreach (var sentence in sentences)
            text.Clause(sentence);
        text.OtherEdits(path => path.StartsWith(ClausesPath, StringComparison.Ordinal));
        return text;
    }

    /// <summary>A <see cref="DraftSentence"/>, a <see cref="DraftBody"/>, a body with one of its facts, or null.</summary>
    public object? About(int line) => lines.ElementAtOrDefault(line - 1).About;

    public override string ToString() => string.Join('\n', lines.Select(line => line.Text)) + "\n";

    private static IEnumerable<string> Roles(IReadOnlyList<DraftBody> bodies)
    {
        if (bodies.FirstOrDefault(body => body.Source.Kind == BodyKind.Membership) is { } members)
            yield return $"Members: {YamlScalar.Of(members.Source.Name)}";
        if (bodies.FirstOrDefault(body => body.Source.Governs && body.Source.Kind != BodyKind.Membership) is { } board)
            yield return $"Board: {YamlScalar.Of(board.Source.Name)}";
    }

    private static string? List(ImmutableArray<string> items) =>
        items.IsEmpty ? null : $"[{string.Join(", ", items.Select(item => YamlScalar.Of(item)))}]";

    private void Add(string text, object? about = null) => lines.AddRange(text.Split('\n').Select(line => (line, about)));

    private bool TakesEdit(string path)
    {
        if (!edits.TryGetValue(path, out var own))
            return false;
        if (paths.Add(path) && own.Length > 0)
            Add(own);
        return true;
    }

    private void OtherEdits(Func<string, bool> belongsHere)
    {
        foreach (var path in edits.Keys.Where(belongsHere))
            TakesEdit(path);
    }

    private void Setting(string key, string value)
    {
        if (!TakesEdit(key))
            Add($"{key}: {value}");
    }

    private void Property(string key, string? value, object about)
    {
        if (value is not null)
            Add($"    {key}: {value}", about);
    }

    private void Checks(ReadingChecks checks)
    {
        Add("\n# A finding that rests on anything else is only a question. To confirm more, run \"apparat rules\" and import again.");
        Add(
            $"checks:\n  board: {YamlScalar.Of(checks.Board)}\n  members: {YamlScalar.Of(checks.Members)}\n  chair: {YamlScalar.Of(checks.Chair)}"
        );
        Section("sure", checks.Sure, answer => YamlScalar.Of(answer, inList: false));
        Section("roughly sure", checks.RoughlySure, answer => YamlScalar.Of(answer, inList: false));
        Section("confirmed", checks.Confirmed, answer => YamlScalar.Of(answer, inList: false));
        Section("loopholes", checks.Loopholes, clauses => List(clauses)!);
        if (checks.IsFromRows)
            Add("  from rows: yes");
        if (checks.IsLittleUnderstood)
            Add("  little understood: yes");

        void Section<T>(string key, ImmutableDictionary<string, T> entries, Func<T, string> value)
        {
            var written = entries
                .OrderBy(e => e.Key, StringComparer.Ordinal)
                .Select(e => $"\n    {YamlScalar.Of(e.Key)}: {value(e.Value)}");
            if (!entries.IsEmpty)
                Add($"  {key}:{string.Concat(written)}");
        }
    }

    private void Body(DraftBody body)
    {
        Add($"  {YamlScalar.Of(body.Source.Name)}:", body);
        foreach (var fact in body.Facts)
            Property(fact.Key, YamlScalar.Of(fact.Value), (body, fact));
        Property("also called", List(body.Source.Also), body);
        Property("assumed", List([.. body.Facts.Where(fact => fact.IsAssumed).Select(fact => fact.Key)]), body);
        Property("source", "declared", body);
    }

    private void Clause(DraftSentence sentence)
    {
        var origin = sentence.Origin;
        Add($"  {sentence.Source.Id}:", sentence);
        Property("number", origin.Number is { } number ? YamlScalar.Of(number) : null, sentence);
        Property("heading", origin.Heading.Length > 0 ? YamlScalar.Of(origin.Heading) : null, sentence);
        Property("lead-in", origin.LeadIn, sentence);
        Property("recognised", origin.IsRecognised ? "yes" : null, sentence);
        Property("says", YamlScalar.Quoted(sentence.Source.Text), sentence);
        if (sentence.Rules is [var rule])
            Property("means", YamlScalar.Of(rule, inList: false), sentence);
        else if (!sentence.Rules.IsEmpty)
            Add("    means:" + string.Concat(sentence.Rules.Select(one => $"\n      - {YamlScalar.Of(one, inList: false)}")), sentence);
        Property("aside", sentence.Aside, sentence);
        Property("adds to", origin.AddsTo, sentence);
        Property("describes", List(origin.Describes), sentence);
        Property("left out", List(origin.LeftOut), sentence);
        if (sentence.Problem is { } problem)
            Add($"    # {problem.ReplaceLineEndings(" ")}");
        if (sentence is { Status: SentenceStatus.Open, Rules.IsEmpty: true })
            foreach (var candidate in sentence.Candidates)
                Add($"    # means: {YamlScalar.Of(candidate, inList: false)}");
    }
}
