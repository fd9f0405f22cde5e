namespace Apparat.Scenarios;

/// <summary>The result of reading the claims about a case.</summary>
/// <param name="Record">The dated record they are held to.</param>
/// <param name="Accounts">Popular accounts made of them.</param>
/// <param name="Language">The language to say more in.</param>
/// <param name="Diagnostics">Everything to tell about the files.</param>
/// <param name="Lines">Their lines by name.</param>
internal sealed record ClaimsResult(
    DatedRecord Record,
    ImmutableArray<Claim> Claims,
    ImmutableArray<PopularAccount> Accounts,
    ClaimLanguage Language,
    ImmutableArray<Diagnostic> Diagnostics,
    IReadOnlyDictionary<string, ImmutableArray<string>> Lines
)
{
    internal EssayReferenceFacts Textbook { get; init; } = new([], [], [], [], [], ImmutableDictionary<string, string>.Empty);

    /// <summary>Whether they can be used.</summary>
    public bool IsUsable => !Diagnostics.Any(d => d.Severity == Severity.Error);
}

/// <summary>Reads claims and accounts, each a CSV table or a YAML file. Bad input gives diagnostics, never an exception.</summary>
internal sealed class ClaimReader
{
    private static readonly string[] Fields =
    [
        "claim",
        "kind",
        "asserts",
        "readings",
        "also",
        "factors",
        "accounts",
        "off",
        "note",
        "source",
    ];

    private readonly BindingContext _context;
    private readonly Scenario _scenario;
    private readonly List<Claim> _claims = [];
    private readonly HashSet<string> _ids = [];
    private ClaimLanguage _language = null!;

    private readonly string? _ledger;

    private ClaimReader(BindingContext context, Scenario scenario, string? ledger) =>
        (_context, _scenario, _ledger) = (context, scenario, ledger);

    /// <summary>Reads the record, the claims and the accounts of a case.</summary>
    /// <param name="lexicon">The words assertions may use.</param>
    /// <param name="scenario">The scenario the case belongs to.</param>
    /// <param name="root">The scenario's file, which names the table of recorded seats, itself or in one it is based on; null if there is none.</param>
    /// <param name="files">Claims files by name with their bytes; that of the case first.</param>
    /// <param name="ledger">Which of them is the case's own, shared by all its forms; null if none is.</param>
    /// <param name="accounts">The file of accounts; null if there is none.</param>
    /// <param name="open">The bytes of a file beside the scenario; null if there is none.</param>
    public static ClaimsResult Read(
        Lexicon lexicon,
        Scenario scenario,
        Node? root,
        IEnumerable<(string Name, byte[] Bytes)> files,
        string? ledger,
        string? accounts,
        Func<string, byte[]?> open
    )
    {
        var diagnostics = new Diagnostics();
        var given = files.ToList();
        var context = new BindingContext(lexicon, diagnostics, name =>
            given.Find(f => f.Name == name) is { Bytes: { } bytes } ? bytes : open(name)
        );
        foreach (var source in scenario.Sources)
            context.Sources[source.Key] = source;
        var reader = new ClaimReader(context, scenario, ledger);
        var tables = new DatedRecordReader(context, CaseOutline.Of(scenario));
        var (record, language) = tables.Read(
            root is null
                ? null
                : ParentScenarioMerger.Whole(new BindingContext(lexicon, new Diagnostics(), open), root)["tables"]?["record"]
        );
        reader._language = language;
        foreach (var (name, bytes) in given)
        {
            if (TableText.IsNamed(name))
                reader.ReadTable(name);
            else
                reader.ReadYaml(name, bytes);
        }
        var popular = accounts is null ? [] : reader.ReadAccounts(accounts);
        var textbook = tables.ReadTextbook(record);
        return new(record, [.. reader._claims], popular, language, [.. diagnostics.All], context.Lines) { Textbook = textbook };
    }

    /// <summary>A name of a file as a node, for what reads tables.</summary>
    internal static Node FileNode(string name) =>
        new()
        {
            Kind = NodeKind.Text,
            File = YamlText.Plain(name),
            Line = 1,
            Column = 1,
            Text = name,
        };

    private void ReadTable(string name)
    {
        if (CsvTable.Read(_context, FileNode(name), "id", "claim") is not { } csv)
            return;
        foreach (var other in csv.Except(["id", .. Fields]))
            Unknown(csv.Heading(other), other);
        foreach (var row in csv.First(_context, 10_000, "claims"))
        {
            if (csv.Cell(row, "id", _context) is { } id)
                Add(id, field => csv.Cell(row, field, _context));
            else
                _context.Diagnostics.Error(
                    "APP850",
                    new(name, row.Line, 1, 1),
                    "This claim has no id.",
                    "a short name, such as premier-1941"
                );
        }
    }

    private void ReadYaml(string name, byte[] bytes)
    {
        var yaml = YamlText.Read(name, bytes, _context.Diagnostics, "Write the claims to check. See: apparat claims --help");
        _context.Lines[name] = yaml.Lines;
        if (yaml.Root is not { } root)
            return;
        if (root["claims"] is not { Kind: NodeKind.Map } claims)
        {
            _context.Diagnostics.Error(
                "APP857",
                root.Span,
                "A claims file must be a list of names with claims.",
                "claims: {premier-1941: {claim: in plain words, asserts: a sentence as in claims.md}}"
            );
            return;
        }
        _context.Know(root, "A claims file", "claims");
        foreach (var (id, fields) in claims.Entries)
        {
            if (fields.Kind != NodeKind.Map)
            {
                _context.Diagnostics.Error("APP857", fields.Span, $"The claim {id.Text} is empty.", "claim: ..., asserts: ...");
                continue;
            }
            _context.Know(fields, "A claim", Fields);
            Add(id, field => fields[field]);
        }
    }

    private void Add(Node id, Func<string, Node?> field)
    {
        if (!_ids.Add(id.Text))
        {
            _context.Diagnostics.Error(
                "APP851",
                id.Span,
                $"There is already a claim \"{id.Text}\".",
                repair: "Give one of them another id."
            );
            return;
        }
        var words = _context.Text(field("claim"), "A claim");
        if (string.IsNullOrWhiteSpace(words) && field("claim") is not { Kind: not NodeKind.Text })
            _context.Diagnostics.Error("APP858", id.Span, $"The claim {id.Text} has no text.", "claim: Anna was treasurer from 2020");
        var kind = field("kind");
        var named = PlainText.Keyword(kind?.Text ?? "fact");
        if (kind is not null && named is not ("fact" or "mechanism"))
            _context.Diagnostics.Error(
                "APP859",
                kind.Span,
                $"A claim is about a fact or a mechanism, not \"{kind.Text}\".",
                "fact or mechanism"
            );
        var isFact = named != "mechanism";
        var readings = Readings(field("asserts"), field("readings"));
        if (isFact && readings.IsEmpty && !_context.Diagnostics.HasErrors)
            _context.Diagnostics.Error(
                "APP860",
                id.Span,
                $"The claim {id.Text} does not say which fact to look up.",
                "asserts: a sentence, such as  Anna held Chair in 1922",
                "For the possible sentences, see Assertions in: apparat words. If only the model can answer the claim, write kind: mechanism."
            );
        var factors = List(field("factors"));
        bool IsKnown(Node factor) => _scenario.Factors.Any(f => f.Name == factor.Text);
        // All forms of a case share its ledger: what only another of them plays is no factor of this one.
        if (id.Span.File == _ledger)
            factors = [.. factors.Where(IsKnown)];
        foreach (var factor in factors.Where(f => !IsKnown(f)))
            _context.Unknown(factor, "factor of the scenario", factor.Text, _scenario.Factors.Select(f => f.Name));
        if (isFact && factors.Length > 0)
            _context.Diagnostics.Warning(
                "APP861",
                factors[0].Span,
                "A claim about a fact is checked against the record, so it cannot have factors.",
                repair: "Remove the factors, or write kind: mechanism."
            );
        _claims.Add(
            new()
            {
                Id = id.Text,
                Words = words ?? "",
                Kind = isFact ? ClaimKind.Fact : ClaimKind.Mechanism,
                Readings = readings,
                Also = Texts(field("also")),
                Factors = [.. factors.Select(f => f.Text)],
                Accounts = Texts(field("accounts")),
                Off = Texts(field("off")),
                Note = field("note")?.Text ?? "",
                Sources = Texts(field("source")),
                Span = id.Span,
            }
        );
    }

    // "by title: a; b / in substance: c": readings with slashes between, assertions with semicolons.
    private ImmutableArray<Reading> Readings(Node? asserts, Node? readings)
    {
        var all = ImmutableArray.CreateBuilder<Reading>();
        if (asserts is { Kind: NodeKind.List })
        {
            ImmutableArray<Saying> sayings = [.. asserts.Items.SelectMany(n => Sayings(n, n.Text, 0))];
            if (sayings.Length > 0)
                all.Add(new("", sayings));
        }
        else if (_context.Text(asserts, "What a claim asserts") is { Length: > 0 } text)
        {
            var start = 0;
            foreach (var part in text.Split(" / "))
            {
                var colon = part.IndexOf(": ", StringComparison.Ordinal);
                var name = colon < 0 ? "" : part[..colon].Trim();
                var sayings = Sayings(asserts!, colon < 0 ? part : part[(colon + 2)..], start + (colon < 0 ? 0 : colon + 2));
                if (sayings.Length > 0)
                    all.Add(new(name, sayings));
                start += part.Length + 3;
            }
        }
        foreach (var (name, value) in _context.Entries(readings, "Readings"))
        {
            ImmutableArray<Saying> sayings = [.. Node.ItemsOf(value).SelectMany(n => Sayings(n, n.Text, 0))];
            if (sayings.Length > 0)
                all.Add(new(name.Text, sayings));
        }
        return all.ToImmutable();
    }

    private ImmutableArray<Saying> Sayings(Node node, string text, int start)
    {
        var all = ImmutableArray.CreateBuilder<Saying>();
        foreach (var part in text.Split(';'))
        {
            if (!string.IsNullOrWhiteSpace(part) && _language.Read(part, _context.Diagnostics, start, node) is { } saying)
                all.Add(saying);
            start += part.Length + 1;
        }
        return all.ToImmutable();
    }

    private ImmutableArray<PopularAccount> ReadAccounts(string name)
    {
        if (CsvTable.Read(_context, FileNode(name), "id", "account", "claims", "mechanisms") is not { } csv)
            return [];
        var all = ImmutableArray.CreateBuilder<PopularAccount>();
        foreach (var row in csv.First(_context, 10_000, "accounts"))
        {
            var span = new SourceSpan(name, row.Line, 1, 1);
            ImmutableArray<string> Named(string column, ClaimKind kind)
            {
                var cell = csv.Cell(row, column, _context);
                var ids = List(cell);
                var known = _claims.Where(c => c.Kind == kind).Select(c => c.Id).ToList();
                foreach (var id in ids.Where(i => !known.Contains(i.Text)))
                    _context.Unknown(id, kind == ClaimKind.Fact ? "claim about a fact" : "claim about a mechanism", id.Text, known);
                return [.. ids.Select(i => i.Text)];
            }
            all.Add(
                new(
                    csv.Cell(row, "id", _context)?.Text ?? "",
                    csv.Cell(row, "account", _context)?.Text ?? "",
                    Named("claims", ClaimKind.Fact),
                    Named("mechanisms", ClaimKind.Mechanism),
                    csv.Cell(row, "note", _context)?.Text ?? "",
                    csv.Cell(row, "of", _context)?.Text ?? "",
                    span
                )
            );
        }
        return all.ToImmutable();
    }

    private void Unknown(SourceSpan span, string heading)
    {
        if (Nearest.To(heading, Fields) is { } meant)
            _context.Diagnostics.Error(
                "APP112",
                span,
                $"A claim cannot have \"{heading}\".",
                string.Join(", ", Fields),
                $"Did you mean \"{meant}\"?"
            );
        else if (TableText.KeyOf(heading) == "verdict")
            _context.Diagnostics.Error(
                "APP112",
                span,
                "A claim cannot have a \"verdict\": Apparat works it out from the record every time.",
                string.Join(", ", Fields),
                "Delete the column."
            );
        else
            _context.Diagnostics.Warning("APP145", span, $"Apparat ignores the column \"{heading}\".", string.Join(", ", Fields));
    }

    // A list of nodes, or one text with semicolons, each part with its own place.
    private ImmutableArray<Node> List(Node? node)
    {
        if (node is null || node.Kind != NodeKind.Text)
            return Node.ItemsOf(node);
        var all = ImmutableArray.CreateBuilder<Node>();
        var start = 0;
        foreach (var part in node.Text.Split(';'))
        {
            var text = part.Trim();
            if (text.Length > 0)
            {
                var span = node.Part(start + part.IndexOf(text, StringComparison.Ordinal), text.Length);
                all.Add(
                    new()
                    {
                        Kind = NodeKind.Text,
                        File = node.File,
                        Line = span.Line,
                        Column = span.Column,
                        Text = text,
                    }
                );
            }
            start += part.Length + 1;
        }
        return all.ToImmutable();
    }

    private ImmutableArray<string> Texts(Node? node) => [.. List(node).Select(n => n.Text)];
}
