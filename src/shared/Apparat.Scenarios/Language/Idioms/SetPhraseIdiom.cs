using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>Set phrases that add nothing to a sentence, or for which the vocabulary has another.</summary>
internal sealed class SetPhraseIdiom : Idiom
{
    private static readonly ImmutableArray<(Regex Phrase, string Instead)> Phrases =
    [
        (Of(" for the transaction of( any)? business"), ""),
        (Of(" from office"), ""),
        (Of(" at any time"), ""),
        (Of(" called for (that|the) purpose"), ""),
        (Of(",?( and| but)? (may be|shall be|are|is)( eligible for)? re-?elect(ed|ion)"), ""),
        // Elsewhere it tells of whom a majority is one.
        (Of(" (then|currently) in office(?<quorum>.* quorum)"), "${quorum}"),
        (
            Of(
                ",?( and)? until (their|his|her|his or her|a) successors? (is|are|has been|have been)( duly)? (elected|chosen|appointed)( and qualified)?"
            ),
            ""
        ),
        (Of("^(in case|in the event|if there is) (of )?(a tie|an equality of votes),? "), ""),
        (Of("^(?<before>.*)a second (or|and) casting vote(?<after>.*)$"), "${before}a casting vote${after}, besides voting"),
        (Of("^no business (shall|may) be transacted.* unless (a quorum of )?(?<least>.*) (is|are) present.*$"), "${least} is a quorum"),
        (Of("(shall be deemed to have resigned|ceases to hold office|(shall )?vacates? (the |his |her |their )?(office|seat))"), "leaves"),
        (Of("one of (?<whose>its|their) (members|number) (as|to be)(?<office> .*)$"), "${office} from ${whose} members"),
        (
            Of(
                "(?<verb> elects?| chooses?| appoints?) (?<pool>from (among )?(themselves|(its|their)( own)? (members|number))) (?<office>.*)$"
            ),
            "${verb} ${office} ${pool}"
        ),
        (Of("^a quorum (shall be|shall consist of|consists of|is) (?<least>.*)$"), "${least} is a quorum"),
        (Of("^the presence of "), ""),
        (Of("a resolution (of|passed by) "), ""),
        (Of(" passed by"), " by"),
        (Of(" at which a quorum is present"), ""),
    ];

    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach)
    {
        var said = Phrases.Aggregate(text, (t, p) => p.Phrase.Replace(t, p.Instead));
        return said == text ? [] : [said];
    }

    private static Regex Of(string phrase) =>
        new(phrase, RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture);
}
