namespace Apparat.Sentences;

/// <summary>The majority for ordinary business: "Questions are decided by a majority of votes".</summary>
internal sealed class OrdinaryMajorityFrame() : RuleFrame("majority <share> unanimous unanimously unanimity")
{
    private const string Business =
        "[all|each|their] [other|ordinary] decision|resolution|question|matter|motion|action|business|vote|voting|issue "
        + "[and|or decision|resolution|question|motion|proposal]";

    private static readonly TokenPattern Ordinary = new([
        new(
            "decision/is-taken",
            "Decisions of the Board are taken by a majority.",
            $"^ [WHO 's | WHO] {Business} [arising|coming|brought|put | to be voted|decided on | requiring vote] "
                + "[of|by|before|at WHO] [or of <body> ..] [shall] "
                + "( be [deemed|considered] [taken|made|decided|passed|adopted|determined|carried|resolved|reached|approved|settled] "
                + "| require|pass|carry ) [by [WHO]] [rule] [for ordinary business] &( $ | , )"
        ),
        new("decision/for-all-votes", "For all votes, a simple majority is enough.", "^ for all vote|decision ,"),
        new("decision/passage-requires", "Passage requires a majority.", "^ passing|passage require $"),
        new(
            "decision/otherwise",
            "In all other cases a majority suffices.",
            "^ [in all other case [,] | otherwise [,]] ( decide|prevail|apply|suffice | be sufficient|enough|enforced|used ) $"
        ),
        new(
            "decision/decides",
            "The Board decides by a majority.",
            $"^ ( WHO | it ) [shall] ( decide|act|resolve | take|make|pass|adopt|reach {Business} ) $"
        ),
        new(
            "decision/act-of",
            "The act of a majority of the directors present is the act of the Board.",
            "^ [each] [act|vote] [or decision] [done or made] [of] [WHO] .. be [regarded as] act|decision|action of WHO"
        ),
        new(
            "decision/required-to-pass",
            "A majority is required to pass a motion.",
            "^ ( requirement for passing vote|motion | be required|necessary|sufficient "
                + "( to pass|carry|adopt motion|resolution | for motion|resolution to pass|carry ) ) [be] $"
        ),
        new(
            "decision/majority-prevails",
            "A majority shall prevail.",
            "^ [WHO] shall ( decide [all] [question|matter] [brought before <meeting>] $ "
                + "| prevail|rule|govern $ | accept|approve|carry|pass proposal|motion|resolution )"
        ),
    ]);

    protected override void Read(ParsedStatement s)
    {
        if (
            (s.Notes.HasRead(s) && !s.Main.Has("casting"))
            || s.IsNegative
            || !s.How.Has(ConditionKinds.Majority)
            || Ordinary.At(s.Core, 0) is not { } match
            || s.Core[0].Article?.Symbol is "such" or "this"
        )
            return;

        if ((s.Actor ?? s.Forum ?? s.Decider ?? (s.Who.Governing is null ? s.Who.Membership : null)) is { IsOffice: false } body)
            s.Say(new(RuleTemplate.Decides, body), match.Words, sure: !IsSpecial(s));
    }

    /// <summary>Whether its heading or a condition limits a majority to one matter.</summary>
    public static bool IsSpecial(ParsedStatement s) =>
        s.Context.Heading.Has("amendment", "dissolution", "removal", "expulsion", "discipline", "appeal")
        || s.Conditions.Any(c => c[0].Symbol is "if" or "when" && !c.Has("quorum", "consensus", "majority", "held"));
}
