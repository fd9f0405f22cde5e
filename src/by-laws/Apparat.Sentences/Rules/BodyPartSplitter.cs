namespace Apparat.Sentences;

/// <summary>Splits a body into parts where several electors each fill a stated number of its seats.</summary>
internal static class BodyPartSplitter
{
    /// <summary>Gives parts to every body whose seats these rules account for in full.</summary>
    public static void Split(IEnumerable<DraftRule> rules, BodyDirectory who)
    {
        foreach (
            var ways in rules
                .Where(r => (r.Form.FillsSeats || r.Form == RuleTemplate.ExOfficio) && r.Target!.IsCommittee)
                .GroupBy(r => r.Target!)
        )
        {
            var (body, shares) = (ways.Key, ways.OrderBy(r => r.Seats is null).DistinctBy(r => r.Actor).ToList());
            var seats = shares.Sum(r => r.Seats);
            if (shares.Count < 2 || shares.Exists(r => r.Seats is null) || seats < body.LeastSeats || seats > body.MostSeats)
                continue;
            foreach (var share in shares)
            {
                var how =
                    shares.Count(r => r.Form == share.Form) > 1 ? share.Actor!.Name
                    : share.Form == RuleTemplate.Elects ? "Elected"
                    : share.Form == RuleTemplate.Appoints ? "Appointed"
                    : "Co-opted";
                var part = new KnownBody($"{how} {Inflection.Plural(body.Each ?? body.Name)}", BodyKind.Committee, body.Noun)
                {
                    PartOf = body,
                    HasRole = true,
                };
                (part.LeastSeats, part.MostSeats) = (share.Seats, share.Seats);
                body.Parts[share.Actor!] = who.Add(part);
            }
        }
    }

    /// <summary>The rule as it applies to the part that its actor fills.</summary>
    public static DraftRule InPart(DraftRule rule) =>
        rule.Form.FillsSeats && rule.Target!.Parts.TryGetValue(rule.Actor!, out var part) ? rule with { Target = part } : rule;
}
