namespace Apparat.Reviewing;

/// <summary>Finds a decision that one clause keeps for the members, and that another gives to some other body.</summary>
internal static class DeciderConflictCheck
{
    private const string Meeting = "( general meeting|assembly | agm | of member|membership !( of board|committee|council ) )";

    // The verb, its participle, and what it is done to.
    private static readonly (string Deed, TokenPattern Reserved, TokenPattern Given)[] Decisions =
    [
        Describe("expel a member", "expel", "expelled", "member"),
        Describe("remove a director", "remove|dismiss", "removed|dismissed", "director|trustee"),
    ];

    private static readonly HashSet<string> Exceptions = WordScanner.Set(
        "except unless subject notwithstanding despite otherwise if recommend recommendation appeal"
    );
    private static readonly HashSet<string> OfMembers = WordScanner.Set(
        "member membership meeting assembly agm resolution vote majority <share>"
    );

    public static IEnumerable<ProofreadingRemark> In(ProofreadDocument proof)
    {
        var plain = proof.Rules.FindAll(s => s.Sentence.LeadIn is null && !s.Tokens.Has(Exceptions));
        foreach (var (deed, reserved, given) in Decisions)
        {
            if (plain.Find(s => reserved.Find(s.Tokens) is { } found && IsExclusive(s, found)) is not { } own)
                continue;
            if (
                plain.Find(s => s.Clause != own.Clause && given.Find(s.Tokens)?["who"] is [_, ..] who && NamesAnotherBody(who)) is { } other
            )
                yield return new(
                    $"Two clauses disagree on who can {deed}: {PrintedNumbers.Cite(own)} keeps that for the members, but {PrintedNumbers.Cite(other)} gives it to another body",
                    own,
                    other
                );
        }
    }

    private static (string, TokenPattern, TokenPattern) Describe(string deed, string verb, string done, string whom) =>
        (
            deed,
            new(
                "decider/reserved",
                "A decision to expel a member must be made at a general meeting.",
                $"^ ( decision to {verb} {whom} be made|taken | {whom} be {done} [only] ) by|at ... {Meeting}"
            ),
            new(
                "decider/given",
                "A member may be expelled by the Panel.",
                $"^ ( {whom} be {done} by who=.. &( $ | ,|by|for|who|which ) | who=.. shall {verb} {whom} &( $ | ,|by|for|who ) )"
            )
        );

    // The tokens leave "only" out, and do not tell "must" from "may".
    private static bool IsExclusive(ImportedSentence sentence, PatternMatch found) =>
        sentence.Parsed.StemsOf(sentence.Tokens[0], found.Words[^1]) is var words
        && (words.Contains("only") || (found.Words.At(0) == "decision" && !words.Contains("may")))
        && !words.Contains("or");

    private static bool NamesAnotherBody(Token[] who) =>
        !who.Has(OfMembers) && (who.Has(BodyNouns.Committees) || who.Has(BodyNouns.Offices));
}
