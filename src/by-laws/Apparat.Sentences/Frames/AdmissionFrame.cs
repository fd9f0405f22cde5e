namespace Apparat.Sentences;

/// <summary>Who decides whether a person becomes a member.</summary>
internal sealed class AdmissionFrame() : RuleFrame($"{Admit.Cues} application confirmed promoted become membership")
{
    private const string Applicants =
        "[written] [membership|<body>] application|applicant|request [for membership|admission] "
        + "| admission [of <body> | to membership] | membership | candidate for membership";

    private static readonly VerbFamily Admit = new(
        "admit|accept|approve|refuse|reject|decline|deny",
        "admitted|accepted|approved|added|granted|decided|received|appointed|voted|determined|considered|elected|conferred",
        "admission|acceptance|admitting|approving|election",
        $"{Applicants} | [PERSON as|to|into] ( <body> | membership )"
    );
    private static readonly TokenPattern ToJoin = new([
        new(
            "admission/to-join",
            "To become a member, a rower must be approved by the Board.",
            "( ^ to be|become <body> | ^ to join | ^ to be part of organisation | become <body> | ^ membership be ) "
                + "... ( accepted|approved|admitted|confirmed|acceptance .. by | APPROVAL ) who=WHO"
        ),
        new(
            "admission/application-needs-approval",
            "An application for membership requires the approval of the Board.",
            $"^ [all] ( {Applicants} ) ( be subject to | [shall] require ) APPROVAL who=WHO"
        ),
        new(
            "admission/once-approved",
            "A rower becomes a member once the Board has approved.",
            "become <body> until|unless|when|once who=WHO [have] approve|approved|accept|accepted"
        ),
        new(
            "admission/admitted-by",
            "A rower is admitted to membership by the Board.",
            "be admitted|promoted|elected|accepted|received as|to|into <body>|membership .. by who=WHO"
        ),
        new(
            "admission/decides-on-applications",
            "The Board decides on applications for membership.",
            "who=WHO [shall] ( decide|rule on|about | [decide|determine .. whether to] accept|approve or [to] reject|refuse ) "
                + $"[each|all] ( {Applicants} | nomination )"
        ),
    ]);

    private static readonly TokenPattern Received = new(
        "admission/received",
        "Rowers are received into membership by a vote of the Board.",
        "be admitted|received|accepted|elected as|to|into <body>|membership | become <body> $"
    );

    protected override void Read(ParsedStatement s)
    {
        if (
            (s.IsNegative && !s.Words.Has("until", "unless"))
            || s.Who.Membership is not { } members
            || s.Main.Has("honorary", "life", "associate")
            || (s.Front.Has("membership") && s.Front.Bodies().Any(b => b.HasSeats))
        )
            return;
        bool IsOfMembers(Token[] words) =>
            words.Bodies().Contains(members)
            || words.Has("membership", "admission", "join", "part")
            || (
                words.Has("application", "applicant", "nomination")
                && (s.IsAbout("membership", "admission") || s.Context.Topic.Contains(members))
            );
        foreach (var act in Admit.In(s).Where(act => IsOfMembers([act.Verb, .. act.Object]) && MayAdmit(act, s, members)))
            SayForAgents(s, act, by => new(RuleTemplate.Admits, by, members));
        if (Received.Find(s.Core) is { } received && s.Decider is { } decider && IsOfMembers(received.Words))
            s.Say(new(RuleTemplate.Admits, decider, members), received.Words);
        else if (ToJoin.Find(s.Words) is { } match && match.Body("who") is { } body && IsOfMembers([.. match.Words.Except(match["who"])]))
            s.Say(new(RuleTemplate.Admits, body, members), [.. match.Words, .. s.Negation, .. s.OpenerOf(match)]);
    }

    // The verbs of admission also fill seats and grant other things.
    private static bool MayAdmit(AgentVerbObjectMatch act, ParsedStatement s, KnownBody members)
    {
        if (s.SeatsIn(act.Object).Length > 0)
            return false;
        return act.Verb.Symbol switch
        {
            "appointed" => members.Noun != "member",
            "elected" or "election" => ElectsToMembership(act, s),
            "granted" or "decided" => !act.Object.Has(Token.Body) || Array.Exists(act.Object, t => t.Has("admission", "membership")),
            _ => true,
        };
    }

    // An election admits only under a heading on membership, and not if it is of a number of people.
    private static bool ElectsToMembership(AgentVerbObjectMatch act, ParsedStatement s) =>
        act.Object.Length > 0 && !act.Object.Has(Token.Number) && s.Context.Heading.Has("membership", "admission") && s.Context.Seats is [];
}
