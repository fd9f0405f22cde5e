using System.Globalization;

namespace Apparat.Files;

/// <summary>LaTeX with its own macros, numbers and references. No package or other file is opened, and commands that are not known are named.</summary>
internal sealed class TexFormat
{
    private const int MostNamed = 8;
    private const int TitleDepth = -2;

    private readonly ExtractedLineCollector into;
    private readonly TexTokenStream input;
    private readonly TexMacros macros;
    private readonly TexConditionals conditions;
    private readonly TexListNumbering lists;
    private readonly TexLineWriter writer;
    private readonly Dictionary<string, Reference> references;
    private readonly List<string> unknown = [];
    private readonly Dictionary<string, List<string>> referenceFormats = [];
    private Reference last = new("");
    private int? documentLine;
    private bool hasEnded;

    private TexFormat(string text, ExtractedLineCollector into, Dictionary<string, Reference> references)
    {
        (this.into, this.references, input) = (into, references, new(text, into));
        (macros, writer) = (new(input, () => conditions!.Doubt, TellOfDoubt), new(input, into));
        (lists, conditions) = (new(input, macros), new(input, macros));
        Printed(input.Tokens(TexBuiltInMacros.Source));
        writer.IsPrinting = !text.Contains(@"\documentclass");
    }

    public static void Read(string text, ExtractedLineCollector into)
    {
        var numbers = new Dictionary<string, Reference>();
        // As in LaTeX, a first pass finds the numbers that references point to.
        if (text.Contains(@"\label"))
            new TexFormat(text, new(into.FileName, into.Cancel) { Programs = null, Report = into.Report }, numbers).Read();
        new TexFormat(text, into, numbers).Read();
    }

    private void Read()
    {
        while (!hasEnded && input.Next() is { } token)
            Obey(token);
        if (!hasEnded && documentLine is { } line)
            throw input.Unclosed(@"\end{document}", line);
        writer.Finish();
        into.HasUnknownMarkup = unknown.Count > 0;
        if (into.HasUnknownMarkup)
            into.Tell(
                $"Apparat does not know some LaTeX commands here, such as {string.Join(", ", unknown)}. If they print words or numbers, use the PDF."
            );
    }

    private string Printed(List<string> tokens) =>
        writer.Capture(() =>
        {
            var before = input.Pending;
            input.PutBack(["{", .. tokens, "}"]);
            while (input.Pending > before)
                Obey(input.Next()!);
        });

    private void Obey(string token)
    {
        if (token[0] == '\\' && (macros.Expand(token) || conditions.Obey(token)))
            return;
        if (char.IsLetterOrDigit(token[0]) && conditions.Doubt is { } condition)
            TellOfDoubt(condition);
        switch (token)
        {
            case @"\begin":
                Begin(input.Name());
                break;
            case @"\end":
                End(input.Name());
                break;
            case @"\@heading":
                WriteHeading(input.Name(), int.TryParse(input.Name(), CultureInfo.InvariantCulture, out var depth) ? depth : 1);
                break;
            case @"\@inchapter":
                input.PutBack(input.Argument() is var prefix && macros["chapter"] > 0 ? prefix : []);
                break;
            case @"\labelformat":
                referenceFormats[input.Name()] = input.Argument();
                break;
            case @"\titleformat":
                ReadTitleFormat();
                break;
            case @"\@item":
                WriteItem();
                break;
            case @"\newlist" or @"\renewlist":
                lists.Declare();
                break;
            case @"\setlist":
                lists.Configure();
                break;
            case @"\refstepcounter":
                Step(input.Name());
                break;
            case @"\label":
                references[input.Name()] = last;
                break;
            case @"\@ref":
                input.Skip("*");
                var reference = references.GetValueOrDefault(input.Name(), new("??"));
                if (reference.InWords is { } words)
                    input.PutBack(words);
                else
                    writer.Print(reference.Number);
                break;
            case @"\@note":
                var note = Printed(input.Argument());
                writer.Lines.Note(() => writer.Lines.Write(note));
                break;
            case @"\input" or @"\include" or @"\subfile" or @"\includepdf" when writer.IsPrinting:
                input.Option();
                into.TellOfIncluded(input.Name());
                break;
            case @"\@picture" when writer.IsPrinting:
                writer.Lines.Ornament("picture", writer.Look);
                break;
            default:
                if (!writer.Write(token))
                    NameAsUnknown(token);
                break;
        }
    }

    private void NameAsUnknown(string command)
    {
        if (writer.IsPrinting && unknown.Count < MostNamed && !unknown.Contains(command))
            unknown.Add(command);
    }

    private void TellOfDoubt(string condition)
    {
        if (writer.IsPrinting)
            into.TellOfCondition(condition);
    }

    private void Begin(string name)
    {
        var isShown = macros.StateOf(TexMacros.Shown + name);
        if (isShown == false || name is "verbatim" or "Verbatim" or "lstlisting")
        {
            var (line, text) = (input.Line, input.Verbatim($@"\end{{{name}}}"));
            if (isShown == false)
                return;
            writer.End();
            PlainTextFormat.Read(text, into, line);
            return;
        }
        writer.End();
        writer.Write("{");
        var isList = lists.Begin(name);
        // A box that is set up by options or by a package may be filled.
        if (name is "mdframed" || (!isList && isShown is null && !macros.Has(@"\" + name) && name is not "document"))
            writer.Look |= TextAppearance.Shaded;
        if (name is "document")
            (writer.IsPrinting, writer.Look, documentLine) = (true, TextAppearance.Plain, input.Line);
        else if (!isList && macros.Has(@"\" + name) && name is not "comment")
            input.PutBack([@"\" + name]);
        else if (!isList && isShown is null)
            NameAsUnknown($@"\begin{{{name}}}");
        if (lists.Depth > ExtractedLineCollector.MostDepth)
            throw into.TooDeep();
    }

    private void End(string name)
    {
        writer.End();
        hasEnded |= name is "document";
        input.PutBack(!lists.End(name) && macros.Has(@"\end" + name) ? [@"\end" + name, "}"] : ["}"]);
        writer.Lines.Indent = lists.Depth * ExtractedLine.IndentStep;
    }

    private void Step(string counter)
    {
        macros.Step(counter);
        var number = Printed([@"\the" + counter]);
        last = new(number, referenceFormats.GetValueOrDefault(counter)?.SelectMany(AsItIsNow).ToList());

        // The counters are those at the label. Any other command of the format runs at the reference.
        List<string> AsItIsNow(string token) =>
            token is "#1" ? input.Tokens(number)
            : token.StartsWith(@"\the", StringComparison.Ordinal) ? input.Tokens(Printed([token]))
            : [token];
    }

    private void WriteHeading(string counter, int depth)
    {
        var isNumbered = !input.Skip("*") && depth <= macros["secnumdepth"];
        input.Option();
        writer.End();
        if (isNumbered)
            Step(counter);
        var number =
            !isNumbered ? ""
            : macros.Has(@"\@label" + counter) ? Printed([@"\@label" + counter])
            : last.Number;
        var title = Printed(input.Argument());
        if (!writer.IsPrinting)
            return;
        // "\section{Article I}" is cited by the number in its words.
        var label =
            number.Length == 0 || NumberingLabel.Read(title) is { Word.Length: > 0 } ? ""
            : char.IsLetterOrDigit(number[^1]) ? number + "."
            : number;
        writer.Lines.HeadingLevel = Math.Clamp(depth - TitleDepth + 1, 1, 9);
        writer.Lines.IsCounted = label.Length > 0;
        writer.Print($"{label} {title}");
        writer.End();
        writer.Lines.HeadingLevel = 0;
    }

    // \titleformat{\section}[shape]{type}{label}{space}{before}[after], or with a star only the type.
    private void ReadTitleFormat()
    {
        var (isShort, name, _, _) = (input.Skip("*"), input.Name().TrimStart('\\'), input.Option(), input.Argument());
        if (isShort)
            return;
        macros.Define(@"\@label" + name, input.Argument().ConvertAll(token => token is @"\thetitle" ? @"\the" + name : token));
        _ = (input.Argument(), input.Argument(), input.Option());
    }

    private void WriteItem()
    {
        writer.End();
        var own = input.Option();
        var label = Printed(own ?? input.Tokens(lists.Next()));
        if (!writer.IsPrinting)
            return;
        var isTerm = own is not null && label.Length > 1 && NumberingLabel.After(label).Length > 0;
        writer.Lines.Indent = Math.Max(0, lists.Depth - 1) * ExtractedLine.IndentStep;
        writer.Lines.Label(isTerm ? ExtractedLine.Bullet : label);
        writer.Lines.IsCounted = own is null && label != ExtractedLine.Bullet;
        writer.Lines.Indent += ExtractedLine.IndentStep;
        if (isTerm)
            writer.Lines.Write(label + "\t", writer.Look | TextAppearance.Bold);
        else if (label != ExtractedLine.Bullet)
            last = new(label.TrimEnd('.'));
    }

    /// <param name="Number">That of a section or an item.</param>
    /// <param name="InWords">The same as <c>\labelformat</c> has it cited; null without that.</param>
    private sealed record Reference(string Number, List<string>? InWords = null);
}
