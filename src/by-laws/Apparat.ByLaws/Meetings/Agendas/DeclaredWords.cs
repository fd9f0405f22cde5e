using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>What a declaration claims, as far as the rules can bear on it.</summary>
internal enum DeclaredSense
{
    /// <summary>Apparat does not know these words, and cannot check them.</summary>
    Unknown,

    /// <summary>Also that somebody was elected.</summary>
    Carried,

    /// <summary>Also that nobody was elected.</summary>
    Lost,
    Tied,
    NoQuorum,

    /// <summary>It was noted, withdrawn, referred or put off.</summary>
    NotPut,
}

/// <summary>Reads what the chair declared, only so that it can be checked. The words themselves stay as they were typed.</summary>
internal sealed class DeclaredWords
{
    /// <summary>A pattern for "voted in" where it means elected, and not as in "voted in favour".</summary>
    public const string VotedIn = @"voted in(?=\s*$|[.,;]| (as|by|unopposed|unanimously)\b| [0-9])";

    private const string Unanimous =
        "unanimous unanimously unanimity unopposed uncontested acclamation acclaimed consensus nem_con all_in_favour all_in_favor "
        + "without_dissent without_objection without_opposition no_objection no_objections no_dissent none_against general_consent";

    // Where several begin at one word, the first holds.
    private static readonly (DeclaredSense Sense, string[] Phrases)[] Signs =
    [
        (DeclaredSense.NoQuorum, Phrases("no_quorum inquorate not_quorate lack_of_quorum lack_of_a_quorum want_of_a_quorum")),
        (
            DeclaredSense.NotPut,
            Phrases(
                "noted acknowledged received presented discussed withdrawn postponed deferred adjourned referred remitted tabled lapsed "
                    + "no_vote not_put not_moved not_seconded no_seconder no_second out_of_order held_over carried_forward carried_over"
            )
        ),
        (
            DeclaredSense.Lost,
            Phrases(
                "lost defeated failed fails fell falls rejected negatived declined refused denied voted_down noes_have_it nays_have_it "
                    + "vacant unfilled not_filled nobody_elected nobody_was nobody_stood no_one_elected no_one_was no_one_stood "
                    + "no_candidate no_candidates no_nomination no_nominations no_nominee no_nominees no_majority stays_open left_open"
            )
        ),
        (
            DeclaredSense.Carried,
            Phrases(
                "carried carries carry passed passes pass agreed approved adopted accepted resolved ratified confirmed endorsed upheld "
                    + "granted elected reelected appointed reappointed returned ayes_have_it"
            )
        ),
        (DeclaredSense.Tied, Phrases("tied tie")),
    ];

    private static readonly string[] BesideElecting =
        "all both the slate motion was were duly declared en bloc by of a vote votes to for against with without nem con dissent objection".Split(
            ' '
        );

    private static readonly string[] SignsOfUnanimity = Phrases(Unanimous);
    private static readonly string[] LimitsOfUnanimity = Phrases(
        "not almost nearly near no_consensus without_consensus objection_from objections_from"
    );
    private static readonly string[] SignsOfContest = Phrases("contested contest ballot runoff");
    private static readonly string[] SignsOfPuttingOff = Phrases("to_postpone to_defer to_refer to_withdraw to_table for_lack for_want");
    private static readonly string[] SignsOfTieBreak = Phrases("casting lot lots toss coin");

    private readonly string[] _words;
    private readonly string _joined;

    private DeclaredWords(string text, bool namesWinners)
    {
        var letters = text.ToLowerInvariant().Replace("re-", "re").Replace("n't", " not").Replace("n’t", " not");
        if (letters.Contains("voted in", StringComparison.Ordinal))
            letters = Regex.Replace(letters, VotedIn, "elected", RegexOptions.ExplicitCapture, Regex.InfiniteMatchTimeout);
        _words = string.Concat(letters.Select(c => char.IsLetterOrDigit(c) ? c : ' ')).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        _joined = $"_{string.Join('_', _words)}_";
        Sense =
            namesWinners ? DeclaredSense.Carried
            : _words is [] ? DeclaredSense.Unknown
            : ReadSense();
    }

    /// <summary>A pattern for the words that can stand before a tally. After others, as in "approved for 2027-28", numbers are none.</summary>
    public static string Outcome =>
        field ??=
            "((the )?motion |was |is |declared |not |unanimously )*(re-)?("
            + string.Join(
                '|',
                Signs
                    .Where(sign => sign.Sense is DeclaredSense.Carried or DeclaredSense.Lost or DeclaredSense.Tied)
                    .SelectMany(sign => sign.Phrases)
                    .Select(phrase => phrase.Trim('_').Replace('_', ' '))
            )
            + @")\b( (as amended|unanimously|unopposed|narrowly|overwhelmingly|en bloc))*";

    public DeclaredSense Sense { get; }

    /// <summary>Whether it elects those who stand and says nothing else of them, as "unopposed" and "re-elected for a year" do.</summary>
    public bool ElectsAll => Sense == DeclaredSense.Carried && (Elects || WithoutNumberOfAll.Except(BesideElecting).All(IsOfElecting));

    /// <summary>Whether it says that nobody voted the other way.</summary>
    public bool IsUnanimous => Says(SignsOfUnanimity) && !Says(LimitsOfUnanimity);

    public bool NamesContest => Says(SignsOfContest);

    /// <summary>The number in "all three were elected".</summary>
    public int? NumberOfAll => _words is ["all", var next, ..] ? NumberWords.Value(next) : null;

    public bool NamesTieBreak => Says(SignsOfTieBreak);

    public bool NamesCastingVote => _words.Contains("casting");

    /// <summary>Whether it can follow "The motion was", as "carried as amended" can.</summary>
    public bool IsParticiple =>
        _words.SkipWhile(word => word is "not" or "unanimously" or "declared").FirstOrDefault() is { } first
        && (first is "lost" or "withdrawn" or "upheld" || first.EndsWith("ed", StringComparison.Ordinal))
        && first is not ("failed" or "lapsed" or "unopposed" or "uncontested" or "unfilled")
        && Of(first).Sense != DeclaredSense.Unknown;

    /// <summary>Whether it can follow "The motion" by itself, as "passes" can.</summary>
    public bool IsVerb => _words is ["passes" or "carries" or "fails" or "failed" or "falls" or "fell" or "lapsed", ..];

    /// <summary>Whether it is said only of a motion, as "carried" is and "agreed" is not.</summary>
    public bool IsOfMotion => IsVerb || _words is ["motion" or "carried" or "passed" or "lost" or "defeated", ..];

    /// <summary>Whether it can follow a name, as "re-elected unopposed" can.</summary>
    public bool Elects =>
        _words.SkipWhile(word => word is "unanimously" or "duly").FirstOrDefault()
            is "elected"
                or "reelected"
                or "appointed"
                or "reappointed"
                or "returned"
                or "acclaimed";

    /// <summary>Whether it only says how, as "by acclamation" does.</summary>
    public bool IsManner => _words is ["by" or "on" or "without" or "unopposed" or "unanimously" or "en" or "nem", ..];

    private string[] WithoutNumberOfAll => NumberOfAll is null ? _words : _words[2..];

    public static DeclaredWords Of(string text, bool namesWinners = false) => new(text, namesWinners);

    private static string[] Phrases(string list) => Array.ConvertAll(list.Split(' '), phrase => $"_{phrase}_");

    private static bool IsOfElecting(string word) => word.All(char.IsAsciiDigit) || Of(word).Sense == DeclaredSense.Carried;

    private bool Says(string[] phrases) => Array.Exists(phrases, phrase => _joined.Contains(phrase, StringComparison.Ordinal));

    private DeclaredSense ReadSense()
    {
        var found = (
            from sign in Signs
            from phrase in sign.Phrases
            let at = _joined.IndexOf(phrase, StringComparison.Ordinal)
            where at >= 0
            orderby at
            select (At: at, Sense: IsDenied(at) ? Opposite(sign.Sense) : sign.Sense)
        )
            .DistinctBy(one => one.At)
            .Select(one => one.Sense)
            .ToList();
        // "The amendment was lost and the motion carried" tells of two votes.
        if (_words.Contains("amendment") && found.Contains(DeclaredSense.Carried) && found.Contains(DeclaredSense.Lost))
            return DeclaredSense.Unknown;
        if (found.Contains(DeclaredSense.NoQuorum))
            return DeclaredSense.NoQuorum;
        if (Says(SignsOfPuttingOff) && !_words.Contains("majority"))
            return DeclaredSense.NotPut;
        return found switch
        {
            [] => IsUnanimous ? DeclaredSense.Carried : DeclaredSense.Unknown,
            // "Tied, and carried on the casting vote", or "received and adopted".
            [DeclaredSense.Tied, var next, ..] => next,
            [DeclaredSense.NotPut, DeclaredSense.Carried or DeclaredSense.Lost, ..]
                when _words is ["received" or "acknowledged" or "presented" or "discussed" or "noted" or "tabled", ..] => found[1],
            _ => found[0],
        };
    }

    private bool IsDenied(int at) =>
        _joined[..at].Split('_').Reverse().FirstOrDefault(word => word is not ("be" or "been" or "being" or "duly"))
            is "not"
                or "never"
                or "nobody"
                or "none";

    private static DeclaredSense Opposite(DeclaredSense sense) =>
        sense == DeclaredSense.Carried ? DeclaredSense.Lost : DeclaredSense.Unknown;
}
