using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The words with which documents say that some of their text is no rule.</summary>
internal static partial class NonRuleWords
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const string Gone = "repealed|rescinded|revoked|deleted|removed|struck( out)?|stricken|superseded|no longer in (force|effect)";

    // "Lapsed" alone is also said of members, and "void" of ballots.
    private const string Ended = @"(void|lapsed|expired)(?=.*\b(19|20)[0-9]{2}\b)";
    private const string Pending =
        "proposed|failed|under consideration|rejected|defeated|withdrawn|not (yet )?(been )?(adopted|approved|ratified|passed|carried|in force|in effect)"
        + "|(still |yet )?to be voted (up)?on|(still|yet) to be (adopted|approved|ratified|passed|decided)|(awaiting|pending) (a vote|adoption|approval|ratification)";
    private const string Changes = "(amendment|change|revision|addition)s?";
    private const string Piece = "(sentence|clause|section|article|paragraph|rule|by-?law|provision|text|word|wording|amendment)s?";
    private const string Month = "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*";

    /// <summary>"Note:", "Rationale -", "Commented [AB1]:".</summary>
    [GeneratedRegex(
        @"^[\[(]?(((explanatory|guidance|drafting|(editor|drafter|secretary)(['’]s)?|editorial|historical) )?"
            + @"((foot|end)?notes?( for this [a-z]+)?|examples?|commentary|n\.?b)( [0-9]{1,2})?( ?[:.–—]| -|$)"
            + @"|(comment(ed)?|rationale|explanation)( ?[\[(][^\])]{1,30}[\])]| (by|from) [^:]{1,30})?:)",
        Options,
        Timeout.Infinite
    )]
    public static partial Regex Note { get; }

    /// <summary>The whole of a mark: "Repealed 12 May 2019", "Adopted 2001; repealed 2019", "Proposed amendment, not adopted".</summary>
    [GeneratedRegex(
        @"^(?!.*\b(?-i:shall|may|must)\b)"
            + $"((adopted|added|amended|proposed|draft)[^;]{{0,40}}([;,]| but| [-–—]) )?((this )?{Piece} (was|is|has been) )?"
            + $"((?<gone>{Gone}|{Ended})|({Pending})( new)?( {Piece}| {Changes})?)"
            + $@"[,:;]?( ([0-9]|({Month}|on|in|by|at|effective|as of|since|with effect|agm|to be (voted|put|considered))\b)[^:]{{0,80}})?\.?$",
        Options,
        Timeout.Infinite
    )]
    public static partial Regex Status { get; }

    /// <summary>What undoes a mark: "Proposed 2018, adopted 2019", "Repealed in part".</summary>
    [GeneratedRegex(
        $@"\b({Gone}|proposed)\b.*\b(?<!not (yet )?(been )?)((re-?)?(adopted|enacted)|approved|ratified|passed|carried|replaced|reinstated|restored|in part)\b",
        Options,
        Timeout.Infinite
    )]
    public static partial Regex Restored { get; }

    /// <summary>"the following sentence was deleted:", "Section 3 formerly read:".</summary>
    [GeneratedRegex(
        $@"\b(the following {Piece} ((was|were|ha(s|ve) been) ((?<gone>{Gone})|{Pending})|(is|are) proposed)\b[^.:]{{0,80}}"
            + $@"|(?<gone>(formerly|previously|originally|used to) read( as follows)?|^(former|old|previous) (text|wording)|\b(until|before) [0-9]{{4}}[^.:]{{0,40}} (said|read))):"
            + $@"|^the following {Piece} (was|were) (proposed but )?({Pending})[^.:]{{0,40}}\.$"
            + $@"|^(proposed( new)?|(?<gone>former)) (section|article|rule|clause) [0-9IVX.]+[.:] ",
        Options,
        Timeout.Infinite
    )]
    public static partial Regex Quoting { get; }

    /// <summary>"History of amendments", "Repealed provisions", "Appendix: Proposed changes".</summary>
    [GeneratedRegex(
        @"^(?<attached>(appendix|annex|schedule|attachment)( \w{1,3})?\W+)?"
            + $"((?<history>({Changes}|version|document|legislative) ?(history|log|record)$|(history|record|log|summary) of (the )?{Changes})"
            + $"|(?<notes>(foot|end)notes$)|(?<gone>({Gone}|former) {Piece})"
            + "|(?<tabled>((proposed|proposals?|motions?|resolutions?) for|to be (voted on|put to the vote) (at|in)) (the )?(20[0-9]{2}|next|discussion)"
            + $"|(proposed|draft|suggested) (new {Piece}|additions?|{Changes} for (the )?(20[0-9]{{2}}|next|discussion))"
            + "|(proposed, )?not (yet )?(adopted|in force)$|awaiting (adoption|ratification)$)"
            + $@"|({Pending}|pending|draft|suggested) (new {Piece}|{Changes}|motions?)|({Changes}|motions?|proposals?) (that )?(were )?({Pending}))\b",
        Options,
        Timeout.Infinite
    )]
    public static partial Regex Heading { get; }

    /// <summary>A rule about amendments, which often has "Proposed amendments" as its heading.</summary>
    [GeneratedRegex(
        $@"\b({Changes}|proposals?|motions?)\b[^.:]{{0,120}}\b(shall|must|may|will|requires?)\b"
            + $@"|\b(shall|must|may|will)\b[^.:]{{0,120}}\b({Changes}|propos[a-z]+|amend(ed)?)\b|^(they|these|such|shall|must|may|will|are|require)\b(?! (by-?laws|rules))",
        Options,
        Timeout.Infinite
    )]
    public static partial Regex Procedure { get; }

    [GeneratedRegex(@"\b((19|20)[0-9]{2}|[0-9]{1,2}/[0-9]{1,2}/[0-9]{2})\b", Options, Timeout.Infinite)]
    public static partial Regex Date { get; }
}
