using static Apparat.Model.InterventionKind;

namespace Apparat.Scenarios;

/// <summary>Refuses deeds that the rules offer in no run. What depends on who sits where by then is counted run by run instead.</summary>
internal sealed class DeedChecks(Scenario scenario, Rule[] rules)
{
    public DeedRefusal? Refuse(Intervention deed)
    {
        PersonId[] people = [.. new[] { deed.Person, deed.Other, deed.Against }.Where(p => !p.IsNone)];
        if (deed.Kind is not (Appoints or VotesToElect) && people.Distinct().Count() < people.Length)
            return new("This deed names the same person twice.", $"another of {Names(scenario.Cast.Contenders)}");
        return deed.Kind switch
        {
            OffersAlliance when deed.Against.IsNone => new(
                "An offer of an alliance must say against whom.",
                $"offers {scenario[deed.Other].Name} an alliance against <person>"
            ),
            OffersAlliance or Allies or StaysOutOfAlliances => OnlyContenders(people, "only contenders form alliances"),
            Moves => OnlyContenders([deed.Other], "motions are aimed only at contenders") ?? Motion(deed),
            Appoints => Appointment(deed),
            PlacesSupporters => Placing(deed),
            VotesToElect => Election(deed.Body!.Value),
            TakesPosition => null,
            _ when deed.Topic is { } topic => Matter(topic),
            VotesFor or VotesAgainst or VotesYes or VotesNo or Abstains => Vote(deed),
            _ => null,
        };
    }

    private DeedRefusal? OnlyContenders(PersonId[] people, string why) =>
        people
            .Where(p => !p.IsNone && !scenario.Cast.Contenders.Contains(p))
            .Select(p => new DeedRefusal(
                $"{scenario[p].Name} is not a contender, and in the model {why}.",
                Names(scenario.Cast.Contenders)
            ))
            .FirstOrDefault();

    private DeedRefusal? Vote(Intervention deed)
    {
        var voting = scenario.Charter.Organs.Where(o => !o.IsOffice && !o.Counted && o.Count is null).Select(o => o.Id).ToList();
        return deed.Body is { } body && !voting.Contains(body)
            ? new($"Named people cast no single votes in {Name(body)}.", $"a vote in {Names(voting)}; or \"supports\" or \"opposes\"")
            : null;
    }

    private DeedRefusal? Election(OrganId body)
    {
        var elected = FilledBy(e => e is ChoiceByVote);
        return elected.Contains(body)
            ? null
            : new($"The rules hold no election to {Name(body)}.", elected.Count > 0 ? Names(elected) : "supports, opposes");
    }

    private DeedRefusal? Matter(Topic topic) =>
        rules.SelectMany(r => r.AllEffects()).Any(s => s.Effect is MotionRight right && topic.Overlaps(right.Topic))
            ? null
            : new($"The rules offer no motion to {topic.InWords(scenario, yes: true)}.", "votes yes, votes no, abstains");

    private DeedRefusal? Motion(Intervention deed)
    {
        var powers = rules.ToLookup(r => MotionVerb.Of(r, scenario.Charter.Organs));
        var verbs = powers.Select(p => p.Key).OfType<string>().ToList();
        if (verbs.Count == 0)
            return new("The rules let no body vote on a motion against a person.", "supports, opposes, votes against, places supporters");
        if (deed.Verb is { } verb && !verbs.Contains(verb))
            return new($"The rules offer no motion to {verb}.", $"moves to {string.Join(", ", verbs)}");
        var reach = powers[deed.Verb].SelectMany(r => r.Influences).Select(i => i.To).Distinct().ToList();
        return deed.Body is { } body && reach.Count > 0 && !reach.Exists(o => o == body || scenario.Charter[o].PartOf == body)
            ? new($"No motion to {deed.Verb} applies to {Name(body)}.", Names(reach))
            : null;
    }

    private DeedRefusal? Appointment(Intervention deed)
    {
        var rights = (
            from rule in rules.OfType<SelectionRule>()
            from stated in rule.AllEffects()
            let choice = ((stated.Effect as ChoiceIfFollowed)?.Choice ?? stated.Effect) as ChoiceByHead
            where choice is not null
            from body in rule.Fills
            select (choice.Maker, Body: body)
        ).ToList();
        if (
            rights.Exists(r =>
                r.Body == deed.Body && (deed.Maker is not { } by || by == r.Maker || scenario.Charter[by].OfficeOf == r.Maker)
            )
        )
            return null;
        return new(
            $"The rules do not let {(deed.Maker is { } maker ? Name(maker) : "any one person")} appoint to {Name(deed.Body!.Value)}.",
            string.Join(
                "; ",
                rights
                    .GroupBy(r => r.Maker, r => r.Body)
                    .Select(g => $"{Name(g.Key)} appoints <person> to {Names(g.Distinct())}")
                    .Append("<person> places supporters")
            )
        );
    }

    private DeedRefusal? Placing(Intervention deed)
    {
        if (!scenario.Cast.Heads.Contains(deed.Person))
            return new($"{scenario[deed.Person].Name} has no supporters in the model.", Names(scenario.Cast.Heads));
        var chosen = FilledBy(e => e is ChoiceByHead or ChoiceByVote);
        return chosen.Count == 0 ? new("The rules fill no seat by appointment or election.", "supports, opposes, votes against")
            : deed.Body is { } body && !chosen.Contains(body) ? new($"Nobody appoints or nominates people to {Name(body)}.", Names(chosen))
            : null;
    }

    private List<OrganId> FilledBy(Func<IEffect, bool> choice) =>
        [.. rules.OfType<SelectionRule>().Where(r => r.AllEffects().Any(s => choice(s.Effect))).SelectMany(r => r.Fills).Distinct()];

    private string Name(OrganId organ) => scenario.Charter[organ].Name;

    private string Names(IEnumerable<OrganId> organs) => string.Join(", ", organs.Select(Name));

    private string Names(IEnumerable<PersonId> people) => string.Join(", ", people.Select(p => scenario[p].Name));
}
