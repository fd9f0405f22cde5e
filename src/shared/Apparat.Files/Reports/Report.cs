using System.Text.Json.Serialization;

namespace Apparat.Files;

/// <summary>The content of a report, without layout. Renderers show all of it and add nothing.</summary>
/// <param name="Title">The question or the name.</param>
/// <param name="Lead">The answer in a few sentences.</param>
/// <param name="Sections">The rest, in reading order.</param>
/// <param name="Colophon">How it was made: program, seed, runs, fingerprint.</param>
public sealed record Report(string Title, ImmutableArray<string> Lead, ImmutableArray<Section> Sections, ImmutableArray<string> Colophon);

/// <summary>A part of a report.</summary>
/// <param name="Id">A short name for links.</param>
/// <param name="Heading">Its heading.</param>
/// <param name="Blocks">What stands in it.</param>
public sealed record Section(string Id, string Heading, ImmutableArray<ReportBlock> Blocks);

/// <summary>A piece of a section.</summary>
[JsonDerivedType(typeof(Paragraph), nameof(Paragraph))]
[JsonDerivedType(typeof(Items), nameof(Items))]
[JsonDerivedType(typeof(Callout), nameof(Callout))]
[JsonDerivedType(typeof(Table), nameof(Table))]
[JsonDerivedType(typeof(Folded), nameof(Folded))]
[JsonDerivedType(typeof(Attribution), nameof(Attribution))]
[JsonDerivedType(typeof(CharterMap), nameof(CharterMap))]
[JsonDerivedType(typeof(IntervalDots), nameof(IntervalDots))]
[JsonDerivedType(typeof(LinesOverTime), nameof(LinesOverTime))]
[JsonDerivedType(typeof(Matrix), nameof(Matrix))]
[JsonDerivedType(typeof(PartsOverTime), nameof(PartsOverTime))]
public closed record ReportBlock;

/// <summary>Running text.</summary>
internal sealed record Paragraph(string Text) : ReportBlock;

/// <summary>A list.</summary>
internal sealed record Items(ImmutableArray<string> Texts) : ReportBlock;

/// <summary>Why a callout stands out.</summary>
internal enum CalloutKind
{
    /// <summary>A limit of the question.</summary>
    Scope,

    /// <summary>What was believed before looking at the record.</summary>
    Prior,

    /// <summary>A doubt.</summary>
    Caution,
}

/// <summary>Text that must not be overlooked.</summary>
/// <param name="Kind">Why.</param>
/// <param name="Text">What.</param>
/// <param name="More">Why it matters or what to do; empty if the text says it.</param>
internal sealed record Callout(CalloutKind Kind, string Text, string More = "") : ReportBlock;

/// <summary>A column of a table.</summary>
/// <param name="IsNumber">True for numbers, which are set to the right.</param>
internal sealed record TableColumn(string Heading, bool IsNumber = false);

/// <summary>A cell: text, or a number with its interval.</summary>
/// <param name="Text">As printed.</param>
/// <param name="Value">The number behind it; null for plain text.</param>
internal sealed record Cell(string Text, Estimate? Value = null)
{
    /// <summary>A cell of plain text.</summary>
    public static implicit operator Cell(string text) => new(text);

    /// <summary>A cell of a probability, a difference of two or a share, in hundredths with its interval.</summary>
    public static implicit operator Cell(Estimate value) => new(Figures.Hundredths(value), value);

    internal static ImmutableArray<Cell> Row(params ReadOnlySpan<Cell> cells) => [.. cells];
}

/// <summary>A table. The caption states runs, statistic and kind of interval.</summary>
/// <param name="Caption">What it shows.</param>
/// <param name="Rows">Its rows, each with a cell a column.</param>
internal sealed record Table(string Caption, ImmutableArray<TableColumn> Columns, ImmutableArray<ImmutableArray<Cell>> Rows) : ReportBlock;

/// <summary>What most readers skip and some look up. Pages fold it away, other forms show it.</summary>
/// <param name="Summary">What is inside, in a line.</param>
/// <param name="Blocks">What is inside.</param>
/// <param name="Printed">Whether it is unfolded in print.</param>
internal sealed record Folded(string Summary, ImmutableArray<ReportBlock> Blocks, bool Printed = false) : ReportBlock;

/// <summary>A picture of numbers. It always carries them as a table too.</summary>
internal abstract record Chart : ReportBlock
{
    /// <summary>What it shows, in a line above it.</summary>
    public required string Title { get; init; }

    /// <summary>What to see in it, for those who cannot see it.</summary>
    public required string Alt { get; init; }

    /// <summary>Every number it draws.</summary>
    public abstract Table Data { get; }

    /// <summary>Draws it, and sets the height of the picture.</summary>
    internal abstract void Draw(SvgCanvas picture);
}
