using YamlDotNet.Core;
using YamlDotNet.Core.Tokens;

namespace Apparat.Readers;

/// <summary>A key of a YAML file that people edit, with its comments and all below it. It can be changed and written again with nothing lost.</summary>
internal sealed class CommentedYaml(string key, int line = 0)
{
    private const string Indent = "  ";

    private readonly List<CommentedYaml> _entries = [];
    private string _beside = "";

    // The lines of a value that is no map. The first stands beside the key.
    private string[] _value = [""];

    /// <summary>The comments above the key. Those of the root are the last lines of the file.</summary>
    private List<string> Comments { get; } = [];

    private string Key { get; set; } = key;

    private int Line => line;

    private IEnumerable<string> OwnComments => _beside.Length > 0 ? Comments.Append(_beside.TrimStart()) : Comments;

    private IEnumerable<CommentedYaml> All => _entries.SelectMany(entry => entry.All.Prepend(entry));

    /// <param name="text">A file that is known to be YAML.</param>
    /// <param name="root">Its keys; null if it has none.</param>
    public static CommentedYaml Of(string text, Node? root)
    {
        var file = Of("", 0, root);
        var (entries, scanner) = (file.All.ToList(), new Scanner(new StringReader(text), skipComments: false));
        var lines = text.ReplaceLineEndings("\n").TrimEnd().Split('\n');
        while (scanner.MoveNext())
        {
            if (scanner.Current is not Comment comment)
                continue;
            var words = lines[comment.Start.Line - 1][((int)comment.Start.Column - 1)..].TrimEnd();
            var standsApart = lines.ElementAtOrDefault((int)comment.Start.Line)?.Trim() is "";
            if (entries.FindLast(entry => entry.Line == comment.Start.Line) is { } own)
                own._beside = " " + words;
            else
                (entries.Find(entry => entry.Line > comment.Start.Line) ?? file).Comments.AddRange(standsApart ? [words, ""] : [words]);
        }
        return file;
    }

    /// <summary>The entry under a key. One that is not there yet is added.</summary>
    /// <param name="name">The key.</param>
    /// <param name="comment">What a new entry has above it.</param>
    /// <param name="isLater">Says which keys come after a new one; null to put it last.</param>
    public CommentedYaml Open(string name, string? comment = null, Predicate<string>? isLater = null)
    {
        if (Find(name) is { } known)
            return known;
        _value = [""];
        var added = new CommentedYaml(name);
        if (comment is not null)
            added.Comments.Add(comment);
        _entries.Insert(_entries.TakeWhile(entry => isLater?.Invoke(entry.Key) != true).Count(), added);
        return added;
    }

    /// <summary>Gives a key a value, as lines of YAML. Without any, the key is removed.</summary>
    public void Set(string name, params string[] value)
    {
        if (value.Length > 0)
            Open(name)._value = value;
        else
            Remove(name);
    }

    /// <summary>Removes a key. Its comments, and the keys that are left below it, stay in its place as comments.</summary>
    /// <param name="name">The key.</param>
    /// <param name="comment">The one that it was added with, and that goes with it.</param>
    public void Remove(string name, string? comment = null)
    {
        if (Find(name) is not { } gone)
            return;
        var at = _entries.IndexOf(gone);
        _entries.RemoveAt(at);
        gone._value = [""];
        gone.Comments.RemoveAll(text => text == comment);
        var left = gone._entries.Count + gone._beside.Length == 0 ? gone.Comments : gone.Lines().Select(AsComment);
        (_entries.ElementAtOrDefault(at) ?? this).Comments.InsertRange(at < _entries.Count ? 0 : Comments.Count, left);
    }

    /// <summary>Gives a key another name. Its place and its comments stay.</summary>
    public void Rename(string name, string newName) => Find(name)?.Key = newName;

    /// <summary>Removes a key, and puts its comments and notes above another entry. The values of some keys go with it.</summary>
    public void MergeInto(CommentedYaml heir, string name, IEnumerable<string> spent)
    {
        if (Find(name) is not { } gone)
            return;
        _entries.Remove(gone);
        var notes = gone._entries.FindAll(entry => !spent.Contains(entry.Key));
        heir.Comments.InsertRange(
            0,
            gone._entries.Except(notes)
                .Prepend(gone)
                .SelectMany(entry => entry.OwnComments)
                .Concat(notes.SelectMany(note => note.Lines()).Select(AsComment))
        );
    }

    /// <summary>Puts a key with a value first, below the comments that head the file.</summary>
    public void SetFirst(string name, string value)
    {
        var heading = Find(name) is null ? _entries.FirstOrDefault()?.Comments ?? [] : [];
        var (entry, length) = (Open(name, isLater: _ => true), heading.LastIndexOf("") + 1);
        entry._value = [value];
        entry.Comments.AddRange(heading[..length]);
        heading.RemoveRange(0, length);
    }

    /// <summary>The keys right below this one.</summary>
    public IEnumerable<string> Keys => _entries.Select(entry => entry.Key);

    /// <summary>The values of a key, wherever it stands below this one.</summary>
    public IEnumerable<string> ValuesOf(string name) => All.Where(entry => entry.Key == name).Select(entry => entry._value[0].Trim('"'));

    /// <summary>Removes a key that has nothing below it.</summary>
    public void RemoveIfEmpty(string name, string? comment = null)
    {
        if (Find(name) is { _entries: [] })
            Remove(name, comment);
    }

    /// <summary>The file, with an empty line between its sections.</summary>
    public override string ToString() =>
        string.Join(
            '\n',
            _entries
                .Select(entry => entry.Lines())
                .Append(Comments)
                .Where(lines => lines.Any())
                .Select(lines => string.Join('\n', lines) + "\n")
        );

    private static string AsComment(string text) => text is [] or ['#', ..] ? text : "# " + text;

    private CommentedYaml? Find(string name) => _entries.Find(entry => entry.Key == name);

    private static CommentedYaml Of(string name, int at, Node? node)
    {
        var entry = new CommentedYaml(name, at);
        if (node is { Kind: NodeKind.Map })
            entry._entries.AddRange(node.Entries.Select(e => Of(e.Key.Text, e.Key.Line, e.Value)));
        else if (node is not null)
            entry._value = ValueOf(node);
        return entry;
    }

    private static string[] ValueOf(Node node) =>
        node switch
        {
            { Kind: NodeKind.Map } => ["", .. Of("", 0, node)._entries.SelectMany(entry => entry.Lines())],
            { Kind: NodeKind.List, Items: [] } => ["[]"],
            { Kind: NodeKind.List } => ["", .. node.Items.SelectMany(item => Under("-", ValueOf(item), ""))],
            { IsEmpty: true, Quoted: false } => [""],
            _ when node.Text.Trim().Contains('\n') => ["|", .. node.Text.Trim().Split('\n')],
            _ => [node.Quoted ? YamlScalar.Quoted(node.Text) : YamlScalar.Of(node.Text.Trim(), inList: false)],
        };

    private static IEnumerable<string> Under(string head, IReadOnlyList<string> value, string comment) =>
        value.Skip(1).Select(text => text.Length > 0 ? Indent + text : "").Prepend($"{head} {value[0]}".TrimEnd() + comment);

    private IEnumerable<string> Lines() =>
        [.. Comments, .. Under($"{YamlScalar.Of(Key)}:", [.. _value, .. _entries.SelectMany(entry => entry.Lines())], _beside)];
}
