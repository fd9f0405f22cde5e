namespace Apparat.Sentences;

/// <summary>A word as the learned reader sees it: a stem, or in capitals a role or a kind of quantity.</summary>
/// <param name="Word">The stem, or one of the constants below.</param>
/// <param name="Value">A number, the numerator of a share, or how many units a length has.</param>
/// <param name="Unit">The denominator of a share, or the days in the unit of a length.</param>
internal readonly record struct ReaderTerm(string Word, int Value = 0, int Unit = 0)
{
    public const string Board = "BOARD";
    public const string Directors = "DIRECTORS";
    public const string Director = "DIRECTOR";
    public const string BoardMeeting = "BOARDMEETING";
    public const string Members = "MEMBERS";
    public const string Member = "MEMBER";
    public const string GeneralMeeting = "GENERALMEETING";
    public const string Chair = "CHAIR";
    public const string Deputy = "DEPUTY";
    public const string Office = "OFFICE";
    public const string Officers = "OFFICERS";
    public const string Officer = "OFFICER";
    public const string Committee = "COMMITTEE";
    public const string Nominators = "NOMINATORS";
    public const string Outsider = "OUTSIDER";

    public const string Number = "NUMBER";
    public const string Share = "SHARE";
    public const string Majority = "MAJORITY";
    public const string Unanimous = "UNANIMOUS";
    public const string Special = "SPECIAL";
    public const string Days = "DAYS";
    public const string Months = "MONTHS";
    public const string Years = "YEARS";

    /// <summary>The role of <see cref="CanonicalAnswer.Roles"/> that it names.</summary>
    public string? Role { get; } =
        Word switch
        {
            Board or Directors or Director or BoardMeeting or Officers or Officer => "board",
            Members or Member or GeneralMeeting or "floor" => "members",
            Chair => "chair",
            Deputy or Office => "officer",
            Committee or Nominators => "committee",
            Outsider => "outside",
            _ => null,
        };

    public string? Topic { get; } = SynonymGroups.Of(Word);

    /// <summary>Whether the document has it with the ending -ed, as in "elected".</summary>
    public bool IsParticiple { get; init; }

    public bool IsVote => Word is Share or Majority or Unanimous or Special;

    public bool IsOffice => Word is Chair or Deputy or Office;

    /// <summary>What is left of it in the skeleton of a sentence; null for most words.</summary>
    public string? Class =>
        IsVote
            ? "VOTE"
            : Topic
                ?? (Word is [>= 'A' and <= 'Z', ..] or "by" or "not" or "no" or "annual" or "special" or "bylaw" or "meet" ? Word : null);

    /// <summary>The answer that a vote or a number gives.</summary>
    public CanonicalAnswer Amount =>
        Word switch
        {
            Share => CanonicalAnswer.Share(Value, Unit),
            Majority => new("majority"),
            Unanimous => new("all"),
            Special => new("special"),
            _ => CanonicalAnswer.Of(Value),
        };
}

/// <summary>Questions about a run of terms.</summary>
internal static class TermRunExtensions
{
    /// <summary>The word at a place; "$" before the first and after the last.</summary>
    public static string At(this ReaderTerm[] terms, int at) => at >= 0 && at < terms.Length ? terms[at].Word : "$";

    /// <summary>The terms between two places, as far as there are any.</summary>
    public static ReaderTerm[] Within(this ReaderTerm[] terms, int from, int to) =>
        terms[Math.Clamp(from, 0, terms.Length)..Math.Clamp(Math.Max(from, to), 0, terms.Length)];

    public static bool Has(this ReaderTerm[] terms, params ReadOnlySpan<string> words)
    {
        foreach (var term in terms)
        {
            if (words.Contains(term.Word))
                return true;
        }
        return false;
    }

    public static bool IsAbout(this ReaderTerm[] terms, string topic) => Array.Exists(terms, t => t.Topic == topic);

    public static IEnumerable<int> PlacesOf(this ReaderTerm[] terms, Func<ReaderTerm, bool> wanted) =>
        Enumerable.Range(0, terms.Length).Where(at => wanted(terms[at]));
}
