using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Readers;

/// <summary>Reads and writes <see cref="SavedAnswers"/> as YAML for people.</summary>
internal static partial class AnswersFile
{
    public const string NamesKey = "who is who";
    public const string AnswersKey = "answers";
    public const string RulesKey = "rules";
    public const string TitleKey = "title";

    private const string Ending = ".answers.yaml";
    private const string VerdictsKey = "weak points";
    private const string FormatKey = "format";
    private const string Format = "2";
    private const string SuggestedKey = "suggested";
    private const string ReadingKey = "language model";
    private const string ModelKey = "name";
    private const string LinesKey = "rulebook";
    private const string PassedOverKey = "passed over";
    private const string AskedKey = "answer in doubt";
    private const string SeenKey = "checked against";
    private const string VersionKey = "version";
    private const string HoldsForKey = "still holds for";
    private const string VersionsKey = "versions";
    private const string Details = " headings and signs";
    private const string Versions = "# Marks of the sentences that the document had, by which Apparat knows the new ones.";
    private const string OfModel = "# As a language model read it. Nobody has confirmed this. Delete it all to do without.";
    private const string Unconfirmed = "# From a reply to the questionnaire. Nobody has confirmed these.";

    private const string Heading = """
        # What you have confirmed with "apparat rules". Keep this file beside the document; you may edit it and add notes.
        # When the document changes, Apparat asks whether these still hold. Delete an entry to be asked again.
        """;

    // A word processor bends the quotation marks around a value.
    [GeneratedRegex(
        @"(?<=^ {0,20}(-|[\w -]{1,80}:) )[“”„](?<words>[^""\\\r\n]*)[“”](?= *\r?$)",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex InCurlyQuotes { get; }

    /// <summary>The file beside a document. It serves the document in any format.</summary>
    public static string PathFor(string document) => Path.ChangeExtension(document, null) + Ending;

    /// <exception cref="AnswersException">It is no YAML, or an entry is wrong.</exception>
    public static SavedAnswers Read(string file, byte[] bytes)
    {
        var text = TextFile.Read(file, bytes, new Diagnostics());
        var lines = text?.Split('\n') ?? [];
        // A file with a control character would be read differently after a save.
        var damaged = Array.FindIndex(lines, line => line.Any(c => char.IsControl(c) && c is not ('\t' or '\r')));
        if (damaged >= 0)
            throw new AnswersException(
                $"{file}:{damaged + 1}: This line has an invisible control character. Type it again, and save the file as plain text."
            );
        // Somebody may have deleted every answer.
        if (text is not null && lines.All(line => line.Trim() is [] or ['#', ..] or "---"))
            return new() { Text = text };
        text = text is null ? null : InCurlyQuotes.Replace(text, "\"${words}\"");
        var root = Parse(file, text is null ? bytes : Encoding.UTF8.GetBytes(text));
        if (root[FormatKey] is { Text: not (FirstAnswersFormat.Number or Format) } format)
            Refuse(format, $"This file has format {format.Text}, and this version of Apparat reads 1 and {Format}. Install a newer one.");
        var isFirstFormat = FirstAnswersFormat.IsFormatOf(root);
        var rulesKey = isFirstFormat ? FirstAnswersFormat.MeetingsKey : RulesKey;
        string[] sections = [FormatKey, TitleKey, NamesKey, AnswersKey, VerdictsKey, rulesKey, ReadingKey, SuggestedKey, VersionsKey];
        if (EntriesOf(root).FirstOrDefault(entry => !sections.Contains(entry.Key.Text)).Key is { } odd)
            Refuse(
                odd,
                $"There is no section \"{odd.Text}\". Use \"{NamesKey}\", \"{AnswersKey}\", \"{VerdictsKey}\", \"{RulesKey}\" or \"{SuggestedKey}\"."
            );
        var saved = new SavedAnswers
        {
            Title = root[TitleKey]?.Text.Trim() is [_, ..] title ? title : null,
            Names = ConfirmedNamesIn(root[NamesKey], Refuse),
            Confirmed = AnswersIn(root[AnswersKey], Refuse, root[VersionsKey]),
            Verdicts = Section(root[VerdictsKey], root[VersionsKey], Verdict),
            Rules = RulesIn(root[rulesKey], root[VersionsKey]),
            Reading = root[ReadingKey] is { IsEmpty: false } reading ? ReadingIn(reading, root[VersionsKey]) : null,
            SuggestedNames = NamesIn(root[SuggestedKey], Refuse),
            Suggested = AnswersIn(root[SuggestedKey]?[AnswersKey], Refuse, root[VersionsKey]),
            Text = text!,
            Root = root,
        };
        if (!isFirstFormat)
            return saved;
        var (confirmed, rules) = FirstAnswersFormat.Upgrade(saved.Confirmed, saved.Rules);
        return saved with { Confirmed = confirmed, Rules = rules };

        static void Refuse(Node place, string problem) => throw new AnswersException($"{place.File.Path}:{place.Line}: {problem}");

        static SavedModelRulebook ReadingIn(Node section, Node? versions)
        {
            var (lines, marks) = (section[LinesKey], versions?[section[VersionKey]?.Text ?? ""]);
            if (lines is not { Kind: NodeKind.List } || marks is null || lines.Items.Count() > SavedModelRulebook.MostLines)
                Refuse(
                    section,
                    $"\"{ReadingKey}\" needs its \"{LinesKey}\" and its \"{VersionKey}\" as they were saved. Delete it, and take the reply again."
                );
            return new(
                section[ModelKey]?.Text ?? "",
                [.. lines!.Items.Select(line => line.Text)],
                VersionIn(section[VersionKey], versions) ?? []
            )
            {
                HoldsFor = VersionIn(section[HoldsForKey], versions),
                PassedOver = [.. section[PassedOverKey]?.Items.Select(line => line.Text) ?? []],
            };
        }

        static ImmutableSortedDictionary<string, SavedAnswer> RulesIn(Node? section, Node? versions)
        {
            var names = (SavedAnswers.None with { Rules = Section(section, versions, (_, entry) => entry) }).BodyNames();
            var context = RowContext.Usual.With(names.Select(name => new NameRow(name.Key, name.Value)));
            return Section(section, versions, (key, entry) => Row(key, entry, context));
        }

        static SavedAnswer? Row(Node key, SavedAnswer entry, RowContext context)
        {
            // Words that are left over may be names from the document, so they are named only when that is at hand.
            if (RuleKey.Parse(key.Text) is { } known && RowGrammar.Read(known, entry.Answer, context) is { Value: null, Beginning: null })
            {
                var example = RowKind.Of(known) is { } kind ? $"in {TypedRow.ExamplesOf(kind)}" : "\"apparat meeting\" shows it";
                Refuse(key, $"\"{entry.Answer}\" is no rule for {key.Text}. Write it as {example}, or delete the entry.");
            }
            return entry;
        }

        static SavedAnswer? Verdict(Node key, SavedAnswer entry)
        {
            var answer = entry.Answer.ToLowerInvariant();
            if (answer is not (SavedAnswer.Yes or SavedAnswer.No))
                Refuse(key, $"The answer for {key.Text} must be yes or no.");
            return entry with { Answer = answer };
        }
    }

    /// <summary>The file that some answers were read from, with the changes made since.</summary>
    public static string Write(SavedAnswers saved)
    {
        var file = Read("", Encoding.UTF8.GetBytes(saved.Text));
        return Write(file, file, saved);
    }

    /// <summary>Makes the changes from one state of the answers to another in a file. All else in it stays, also what others put there.</summary>
    public static string Write(SavedAnswers file, SavedAnswers before, SavedAnswers after)
    {
        var root = CommentedYaml.Of(file.Root is null ? "" : file.Text, file.Root);
        if (FirstAnswersFormat.IsFormatOf(file.Root))
            FirstAnswersFormat.Rewrite(
                root,
                [.. file.Confirmed.Keys],
                [.. file.Rules.Keys],
                [.. FieldsOf(null).Select(entry => entry.Key)]
            );
        if (after.Title != before.Title)
            root.Set(TitleKey, after.Title is { } title ? [YamlScalar.Quoted(title)] : []);
        ChangeNames(root, before.Names.GetValueOrDefault, after.Names.GetValueOrDefault);
        Change(root, AnswersKey, before.Confirmed, after.Confirmed);
        Change(root, VerdictsKey, before.Verdicts, after.Verdicts);
        Change(root, RulesKey, before.Rules, after.Rules);
        if (after.Reading is { } reading && !reading.IsSameAs(before.Reading))
            Put(root.Open(ReadingKey, OfModel), reading);
        var suggested = root.Open(SuggestedKey, Unconfirmed);
        ChangeNames(suggested, role => before.SuggestedNames?.Of(role), role => after.SuggestedNames?.Of(role));
        Change(suggested, AnswersKey, before.Suggested, after.Suggested);
        root.RemoveIfEmpty(SuggestedKey, Unconfirmed);
        KeepVersions(root, after);
        // Without these sections a file is the same in every format, so it names none.
        if (root.Keys.Any(key => key is RulesKey or TitleKey or ReadingKey))
            root.SetFirst(FormatKey, Format);
        return file.Root is not null
            ? root.ToString()
            : $"{(string.IsNullOrWhiteSpace(file.Text) ? Heading : file.Text.TrimEnd())}\n\n{root}";
    }

    /// <exception cref="AnswersException">It is no YAML with keys.</exception>
    public static Node Parse(string file, byte[] bytes)
    {
        var diagnostics = new Diagnostics();
        var root = YamlText.Read(file, bytes, diagnostics).Root;
        if (diagnostics.All.FirstOrDefault(d => d.Severity == Severity.Error) is { } error)
            throw new AnswersException($"{file}:{Math.Max(1, error.Span.Line)}: {error.Message} {error.Repair}".TrimEnd());
        return root is { Kind: NodeKind.Map }
            ? root
            : throw new AnswersException($"{file} holds no answers. To see their form: apparat rules DOCUMENT --questionnaire");
    }

    public static RoleNames? NamesIn(Node? parent, Action<Node, string> refuse)
    {
        if (parent?[NamesKey] is not { IsEmpty: false } node)
            return null;
        if (Array.ConvertAll(AnswerRoles.Named, role => node[role]?.Text.Trim()) is [[_, ..] board, var members, var chair])
            return new(board, members is [_, ..] ? members : "Members", chair is [_, ..] ? chair : "Chair");
        refuse(node, $"\"{NamesKey}\" needs the document's name for the board, as in \"board: Management Committee\".");
        return null;
    }

    public static ImmutableSortedDictionary<string, SavedAnswer> AnswersIn(
        Node? section,
        Action<Node, string> refuse,
        Node? versions = null
    )
    {
        if (section is { Kind: not NodeKind.Map, IsEmpty: false })
            refuse(section, $"Under \"{AnswersKey}\", write the id of each question with its \"answer\" and \"quote\".");
        return Section(section, versions, Checked);

        SavedAnswer? Checked(Node key, SavedAnswer entry)
        {
            if (RuleQuestion.Find(key.Text) is not { } question)
                refuse(key, $"There is no question \"{key.Text}\". \"apparat rules DOCUMENT --questionnaire\" lists them.");
            else if (CanonicalAnswer.Parse(question, entry.Answer) is not { } answer)
                refuse(key, $"\"{entry.Answer}\" is no answer for {key.Text}. Write {AnswerParser.FormOf(question)}.");
            else if (!answer.IsSilent && entry.Quotes.IsEmpty)
                refuse(key, $"The answer for {key.Text} needs a \"quote\": the document's words that give it.");
            else
                return entry with { Answer = answer.Text, Quotes = answer.IsSilent ? [] : entry.Quotes };
            return null;
        }
    }

    private static ImmutableDictionary<string, string> ConfirmedNamesIn(Node? section, Action<Node, string> refuse)
    {
        var names = AnswerRoles
            .Named.Where(role => section?[role]?.Text.Trim() is [_, ..])
            .ToImmutableDictionary(role => role, role => section![role]!.Text.Trim());
        if (names.IsEmpty && section is { IsEmpty: false } && (section.Kind != NodeKind.Map || EntriesOf(section).Any()))
            refuse(section, $"\"{NamesKey}\" needs a name for board, members or chair, as in \"board: Management Committee\".");
        return names;
    }

    private static ImmutableSortedDictionary<string, SavedAnswer> Section(
        Node? section,
        Node? versions,
        Func<Node, SavedAnswer, SavedAnswer?> check
    )
    {
        var all = SavedAnswers.None.Confirmed;
        foreach (var (key, node) in EntriesOf(section))
        {
            var quotes = node["quote"] is { Kind: NodeKind.List } list ? list.Items.Select(item => item.Text) : [node["quote"]?.Text ?? ""];
            var entry = new SavedAnswer((node["answer"] ?? node).Text, [.. quotes.Where(quote => quote.Length > 0)])
            {
                Asked = node[AskedKey]?.Text,
                Seen = MarksIn(node[SeenKey]),
                Sentences = VersionIn(node[VersionKey], versions),
                HoldsFor = VersionIn(node[HoldsForKey], versions),
            };
            if (check(key, entry) is { } usable)
                all = all.SetItem(key.Text, usable);
        }
        return all;
    }

    private static ImmutableArray<string>? MarksIn(Node? node) =>
        node?.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries).ToImmutableArray();

    // Without its marks, every sentence is new to a version.
    private static ImmutableArray<string>? VersionIn(Node? name, Node? versions)
    {
        if (name is null)
            return null;
        var (words, details) = (MarksIn(versions?[name.Text]) ?? [], MarksIn(versions?[name.Text + Details]) ?? []);
        return details.Length == words.Length ? [.. words.Zip(details, (first, rest) => first + rest)] : words;
    }

    private static IEnumerable<(Node Key, Node Value)> EntriesOf(Node? map) =>
        map?.Entries.Where(e => e.Key.Text is not ("note" or "notes")) ?? [];

    private static void Put(CommentedYaml section, SavedModelRulebook reading)
    {
        section.Set(ModelKey, reading.Model.Length > 0 ? [YamlScalar.Quoted(reading.Model)] : []);
        section.Set(VersionKey, NameOf(reading.Sentences));
        section.Set(HoldsForKey, NameOf(reading.HoldsFor));
        section.Set(LinesKey, List(reading.Lines));
        section.Set(PassedOverKey, reading.PassedOver.IsEmpty ? [] : List(reading.PassedOver));

        static string[] List(ImmutableArray<string> lines) => ["", .. lines.Select(line => $"- {YamlScalar.Quoted(line)}")];
    }

    private static void ChangeNames(CommentedYaml parent, Func<string, string?> before, Func<string, string?> after)
    {
        foreach (var role in AnswerRoles.Named.Where(role => before(role) != after(role)))
            parent.Open(NamesKey).Set(role, after(role) is { } name ? [YamlScalar.Of(name)] : []);
        parent.RemoveIfEmpty(NamesKey);
    }

    private static void Change(
        CommentedYaml parent,
        string name,
        ImmutableSortedDictionary<string, SavedAnswer> before,
        ImmutableSortedDictionary<string, SavedAnswer> after
    )
    {
        foreach (var id in before.Keys.Union(after.Keys))
        {
            var fields = FieldsOf(after.GetValueOrDefault(id));
            if (fields.Zip(FieldsOf(before.GetValueOrDefault(id))).All(pair => pair.First.Value.SequenceEqual(pair.Second.Value)))
                continue;
            var question = RuleQuestion.Find(id) is { Text: var text } ? $"# {text}" : null;
            var entry = parent.Open(name).Open(id, question, other => PlaceOf(other) > PlaceOf(id));
            foreach (var (key, value) in fields)
                entry.Set(key, value);
            if (!after.ContainsKey(id))
                parent.Open(name).Remove(id, question);
        }
        parent.RemoveIfEmpty(name);

        static int PlaceOf(string id) => RuleQuestion.Find(id) is { } question ? (int)question : -1;
    }

    // The lines of each value; none for a key that is left out.
    private static (string Key, string[] Value)[] FieldsOf(SavedAnswer? entry)
    {
        var quotes = entry?.Quotes.Select(YamlScalar.Quoted).ToArray() ?? [];
        return
        [
            ("answer", entry is null ? [] : [YamlScalar.Of(entry.Answer, inList: false)]),
            ("quote", quotes.Length > 1 ? ["", .. quotes.Select(quote => $"- {quote}")] : quotes),
            (AskedKey, entry?.Asked is { } asked ? [YamlScalar.Of(asked, inList: false)] : []),
            (SeenKey, Marks(entry?.Seen)),
            (VersionKey, NameOf(entry?.Sentences)),
            (HoldsForKey, NameOf(entry?.HoldsFor)),
        ];
    }

    private static string[] Marks(ImmutableArray<string>? marks) => marks is { } all ? [YamlScalar.Quoted(string.Join(' ', all))] : [];

    private static string[] NameOf(ImmutableArray<string>? sentences) => Marks(VersionOf(sentences) is { } version ? [version] : null);

    private static string? VersionOf(ImmutableArray<string>? sentences) =>
        sentences is { } marks ? $"v{PassageIndex.MarkOf(ImportedDocument.Digest(string.Concat(marks)))}" : null;

    // The marks of the words have one line, and those of the headings and signs another.
    private static void WriteVersion(CommentedYaml versions, ImmutableArray<string> marks)
    {
        var (name, words) = (VersionOf(marks)!, marks.Select(mark => SentenceHash.Parse(mark).Words).ToList());
        versions.Set(name, Marks([.. words]));
        if (!words.SequenceEqual(marks, StringComparer.Ordinal))
            versions.Set(name + Details, Marks([.. marks.Zip(words, (mark, first) => mark[first.Length..])]));
    }

    // The marks of a version stand once, for as long as an answer refers to them.
    private static void KeepVersions(CommentedYaml root, SavedAnswers saved)
    {
        var (used, versions) = (root.ValuesOf(VersionKey).Concat(root.ValuesOf(HoldsForKey)).ToHashSet(), root.Open(VersionsKey, Versions));
        foreach (
            var marks in saved
                .Entries.SelectMany(entry => new[] { entry.Sentences, entry.HoldsFor })
                .Concat([saved.Reading?.Sentences, saved.Reading?.HoldsFor])
        )
        {
            if (marks is { } all)
                WriteVersion(versions, all);
        }
        foreach (var unused in versions.Keys.Except(used).Except(used.Select(name => name + Details)).ToList())
            versions.Remove(unused);
        root.RemoveIfEmpty(VersionsKey, Versions);
    }
}
