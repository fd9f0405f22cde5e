namespace Apparat.Reviewing;

/// <summary>Finds rules that nobody can change, or that the members cannot change against the will of one body.</summary>
internal static class AmendabilityCheck
{
    private const string Body = ".. body=board|committee|council|director|trustee";
    private const string Approved = "approved|recommended|endorsed|adopted|passed";
    private const string ByBody = $"( {Approved} by | approval|consent|recommendation of ) {Body}";

    private static readonly TokenPattern Gate = new([
        new(
            "gate/no-amendment-unless",
            "No amendment is valid unless the Board has approved it.",
            $"^ no [proposed] amendment ... unless|until|without ... ( body=board|committee|council|director|trustee [of ..] have [first] {Approved} | {ByBody} )"
        ),
        new(
            "gate/effective-only-if",
            "An amendment is valid only if approved by the Board.",
            $"amendment ... ( not ( operate | take effect | be|become valid|effective ) unless|until | valid|effective|effect only if|after|when|on ) ... {ByBody}"
        ),
        new(
            "gate/subject-to",
            "Amendments are subject to the approval of the Board.",
            $"amendment .. be subject to approval|consent of|by {Body}"
        ),
        new(
            "gate/first-approved",
            "Amendments must first be approved by the Board.",
            $"amendment|change .. ( shall first be | be first ) {Approved} by {Body}"
        ),
        new(
            "gate/approved-before",
            "Amendments must be approved by the Board before the vote.",
            $"amendment|change .. be {Approved} by {Body} .. ( before | and then )"
        ),
        new(
            "gate/requires-approval",
            "Amendments require the approval of the Board.",
            $"amendment .. [shall] require [prior] approval|consent of {Body}"
        ),
        new(
            "gate/amended-if",
            "These rules may be amended if first approved by the Board.",
            $"amended ... provided|if|after ... first|previously {Approved} by {Body}"
        ),
    ]);

    private static readonly TokenPattern Members = new(
        "gate/members",
        "a vote of the members",
        "( member|membership | general meeting|assembly ) !( of board|committee|council|executive )"
    );

    /// <summary>Only where no sentence or heading could be about changing the rules. Any doubt keeps it silent.</summary>
    public static IEnumerable<ProofreadingRemark> Missing(ProofreadDocument proof)
    {
        var mayAmend = proof.All.Any(s =>
            IsOnAmending(s) || ByLawTopic.Amendment.IsIn(s.Text) || s.Clause.Headings.Any(h => ByLawTopic.AnyChange.IsIn(h))
        );
        if (
            !mayAmend
            && proof.Document.Unread.Count == 0
            && ByLawTopic.OwnName.IsIn(proof.Document.Title)
            && proof.Rules is [var first, ..]
        )
            yield return new("No clause says how these rules can be amended", first);
    }

    public static IEnumerable<ProofreadingRemark> Blocked(ProofreadDocument proof)
    {
        var amending = proof.Rules.FindAll(s => IsOnAmending(s) || ByLawTopic.Amendment.IsIn(s.Clause.Headings));
        if (
            proof.Document.Unread.Count > 0
            || amending.Exists(s => ByLawTopic.OtherWay.IsIn(s.Text))
            || amending.Find(s => Members.All(s.Tokens).Any(IsMany)) is not { } vote
        )
            yield break;
        foreach (var gate in amending)
        {
            var words = gate.WithLeadIn.Tokens;
            if (Gate.Find(words) is not { } found)
                continue;
            yield return new(
                $"The {NameAround(Array.FindAll(words, found["body"][0].IsBeside), found["body"][0])} can block every amendment: under {PrintedNumbers.Cite(gate)}, the members cannot change the rules without its approval",
                [.. new[] { gate, vote }.Distinct()]
            );
            yield break;
        }

        static bool IsMany(PatternMatch members) => members.Words[0] is not { Symbol: "member", IsPlural: false };
    }

    // "Executive Board of Directors" around "Board".
    private static string NameAround(Token[] words, Token head)
    {
        var (first, last) = (Array.IndexOf(words, head), Array.IndexOf(words, head));
        while (
            first > 0
            && words[first].Article is null
            && (words[first - 1].IsCapital || (words.At(first - 1) == "and" && first > 1 && words[first - 2].IsCapital))
        )
            first--;
        while (
            last + 1 < words.Length
            && (
                words[last + 1] is { IsCapital: true, Article: null }
                || (words.At(last + 1) == "of" && last + 2 < words.Length && words[last + 2].IsCapital)
            )
        )
            last += words.At(last + 1) == "of" ? 2 : 1;
        return head.Source[words[first].Start..words[last].End];
    }

    private static bool IsOnAmending(ImportedSentence sentence) =>
        ByLawTopic.MayAmend.IsIn(sentence.Sentence.LeadIn?.Text ?? "", sentence.Text);
}
