namespace Apparat.Sentences;

/// <summary>A seat that comes with an office, with or without a vote.</summary>
internal sealed class SeatByOfficeFrame() : RuleFrame("exofficio nonvoting consist include be serve sit attend participate speak")
{
    private static readonly TokenPattern Sits = new(
        "seat-by-office/sits-on",
        "The Treasurer sits on the Finance Committee ex officio.",
        "^ be|serve|sit|attend|participate {,|as|exofficio|nonvoting|and|speak} [on|in|at | advisor|adviser|observer to|on] "
            + "body=WHO [{exofficio|nonvoting|,} of body=<body>] &( EDGE | exofficio|nonvoting )"
    );
    private static readonly TokenPattern OneIs = new(
        "seat-by-office/one-is",
        "One member of the Finance Committee is the Treasurer.",
        "^ <number> [of] body=<body> be office=<body> $"
    );
    private static readonly TokenPattern Composed = new(
        "seat-by-office/consists-of",
        "The Finance Committee consists of the Treasurer and two rowers.",
        "^ [be] ( consist [of] | include )"
    );
    private static readonly TokenPattern Entry = new(
        "seat-by-office/entry",
        "The Finance Committee includes the Treasurer.",
        "consist|of|include|,|and|:|plus office=<body> &( $ | ,|and|who|exofficio|nonvoting|as|plus|together )"
    );
    private static readonly TokenPattern NoVote = new(
        "seat-by-office/no-vote",
        "The Treasurer sits on the Finance Committee without a vote.",
        "nonvoting | not [have] vote | no|nor vote"
    );

    protected override void Read(ParsedStatement s)
    {
        if (s.IsNegative)
            return;
        if (
            OneIs.At(s.Core, 0) is { } one
            && one.Body("office") is { IsOffice: true } holder
            && one.Body("body") is { IsCommittee: true } committee
        )
            s.Say(new(RuleTemplate.ExOfficio, holder, committee), one.Words);
        else if (Composed.At(s.Predicate, 0) is not null && s.Actor is { IsCommittee: true } whole)
            ReadComposition(s, whole);
        else if (
            (
                Sits.At(s.Predicate, 0)
                ?? Sits.At([.. s.Predicate.TakeWhile(t => t.Symbol is "attend" or "participate" or "and" or "speak"), .. s.How.Venue], 0)
            )
                is { } sits
            && s.SeatsIn(sits["body"]) is [{ IsCommittee: true } body]
            && !(sits["body"][0].IsVague && s.Predicate.At(sits.End) == "of")
        )
        {
            var mute = NoVote.Find(s.Clause) ?? (sits.Words.Has("speak") && !s.Clause.Has("vote") ? sits : null);
            // "The President shall be a director" says who can be President.
            if (
                mute is null
                && !Array.Exists(s.Main, t => t.Has("exofficio"))
                && (sits["body"][0].Symbol == Token.Meeting || (body == s.Who.Governing && s.Predicate.At(0) == "be"))
            )
                return;
            foreach (var office in s.Subject.Bodies().Where(b => b.IsOffice))
                s.Say(
                    new(mute is null ? RuleTemplate.ExOfficio : RuleTemplate.WithoutVote, office, body),
                    [.. sits.Words, .. mute?.Words ?? []]
                );
        }
    }

    private static void ReadComposition(ParsedStatement s, KnownBody body)
    {
        // "A chair and two members" of a lesser committee is that committee's own chair.
        var entries = Entry.All(s.Predicate).Where(e => body == s.Who.Governing || e["office"][0].Article?.Symbol is not ("a" or "an"));
        foreach (var entry in entries)
        {
            foreach (var office in entry["office"].Bodies().Where(b => b.IsOffice))
            {
                // A board that shares out its offices after it is elected does not owe its seats to them.
                var bringsSeat =
                    body != s.Who.Governing
                    || s.Words.Has("exofficio")
                    || (s.Context.SelectionOf(office) is { } chosen && chosen.Actor != body);
                s.Say(new(RuleTemplate.ExOfficio, office, body), entry["office"], sure: bringsSeat && !s.Words.Has("nonvoting"));
            }
        }
    }
}
