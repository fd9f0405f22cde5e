namespace Apparat.Scenarios;

/// <summary>
/// Checks that span several parts of a file: too many holders, exclusive seats, organs nobody fills, facts that are not inputs.
/// </summary>
internal static class ScenarioChecks
{
    // As many stand ready for a seat where a file names nobody at all.
    private const int ReadyForASeat = PeopleBinder.ReadyForASeat;

    public static void Run(BindingContext context, Scenario scenario, bool givesAdvice)
    {
        Seats(context, scenario);
        Heads(context, scenario);
        Exclusive(context, scenario);
        Days(context, scenario);
        EventBinder.Check(context, scenario);
        Undecided(context, scenario);
        Branches(context, scenario);
        BranchBinder.CheckBosses(context, scenario);
        Parts(context, scenario);
        Quorums(context, scenario);
        Asked(context, scenario);
        Named(context, scenario);
        // What a clause that could not be read would have said is not known: no complaint that nobody says it.
        if (context.Diagnostics.HasErrors)
            return;
        ClauseChanges(context, scenario);
        Joint(context, scenario);
        OrganPartBinder.Check(context, scenario);
        if (!givesAdvice)
            return;
        Unread(context, scenario);
        Filled(context, scenario);
        Enough(context, scenario);
        Defaults(context, scenario);
        Played(context, scenario);
    }

    // Results have a column a contender, named in letters and digits.
    private static void Named(BindingContext context, Scenario s)
    {
        foreach (var same in s.Cast.Contenders.Select(c => s[c]).GroupBy(p => Slug.Of(p.Name)).Where(g => g.Count() > 1))
            context.Diagnostics.Error(
                "APP618",
                same.Last().Span,
                $"The contenders {string.Join(" and ", same.Select(p => $"\"{p.Name}\""))} differ only in signs or spaces, so results would mix them up.",
                repair: "Add a letter or a number to one of the names."
            );
    }

    private static void Undecided(BindingContext context, Scenario s)
    {
        foreach (var (error, _) in context.Diagnostics.Undecided.Where(u => !u.StandsIn(s)))
            context.Diagnostics.Add(error);
    }

    private static void Seats(BindingContext context, Scenario s)
    {
        foreach (var organ in s.Charter.Organs)
        {
            var holders = s.Cast.People.Where(p => p.Holds.Contains(organ.Id)).ToList();
            if (holders.Count > organ.Seats)
            {
                context.Diagnostics.Error(
                    "APP601",
                    holders[organ.Seats].Span,
                    $"{organ.Name} has {Writing.Count(organ.Seats, "seat")}, but {holders.Count} people hold one: {string.Join(", ", holders.Select(h => h.Name))}.",
                    repair: "Add seats, or remove one of these people."
                );
            }
            if (organ.OfficeOf is { } body)
            {
                foreach (var holder in holders.Where(h => !h.Holds.Any(o => IsWithin(o, body))))
                    context.Diagnostics.Error(
                        "APP605",
                        holder.Span,
                        $"{holder.Name} is {organ.Name} but has no seat in {s.Charter[body].Name}, the body that this office leads.",
                        repair: $"Add {string.Join(" or ", s.Charter[body].Joins.DefaultIfEmpty(body).Select(o => s.Charter[o].Name))} to what {holder.Name} holds."
                    );
            }
        }

        bool IsWithin(OrganId seats, OrganId body) => seats == body || s.Charter[body].Joins.Any(part => IsWithin(seats, part));
    }

    private static void Heads(BindingContext context, Scenario s)
    {
        foreach (var body in s.Charter.Organs.Where(o => o.OfficeOf is not null).GroupBy(o => o.OfficeOf!.Value).Where(g => g.Count() > 1))
        {
            var second = body.ElementAt(1);
            var (heads, led) = (string.Join(" and ", body.Select(o => o.Name)), s.Charter[body.Key].Name);
            context.Diagnostics.Warning(
                "APP614",
                second.Span,
                $"{heads} all lead {led}, but only one office can lead a body. Apparat uses {body.OrderBy(o => o.Key).First().Name}.",
                repair: $"Keep \"office of\" for the one that leads it. Write {second.Name} as {{seats: 1, pool: [{led}], closed: yes}}."
            );
        }
    }

    // Each seat a person holds is tried against the limits, with the person in all their other seats.
    private static void Exclusive(BindingContext context, Scenario s)
    {
        var limits = s.Charter.Clauses.SelectMany(c => c.Rules.OfType<Limit>().Select(r => (c.Id, Rule: r))).ToList();
        if (limits.Count == 0)
            return;
        var view = new RecordView(s with { Record = Record.Empty });
        view.MoveTo(s.Calendar.From);
        foreach (var person in s.Cast.People.Where(p => p.Holds.Length > 0))
        {
            foreach (var organ in person.Holds)
            {
                view.Seat(person.Id, person.Holds.Where(h => h != organ));
                if (limits.FirstOrDefault(l => !l.Rule.Allows(view, person.Id, organ)) is not { Rule: not null } broken)
                    continue;
                context.Diagnostics.Error(
                    "APP602",
                    person.Span,
                    $"{person.Name} cannot have a seat in {s.Charter[organ].Name} on the first day: clause {broken.Id} forbids it.",
                    repair: person.Holds.Length > 1
                        ? $"{person.Name} holds {string.Join(", ", person.Holds.Select(h => s.Charter[h].Name))}. Remove one of them."
                        : $"Remove {s.Charter[organ].Name}, or correct clause {broken.Id}."
                );
                break;
            }
        }
    }

    private static void Filled(BindingContext context, Scenario s)
    {
        var filled = s.Charter.Clauses.SelectMany(c => c.Rules).OfType<SelectionRule>().SelectMany(r => r.Fills).ToHashSet();
        filled.UnionWith(s.Events.Select(e => e.Happening.Fills).OfType<OrganId>());
        foreach (var organ in s.Charter.Organs.Where(o => !filled.Contains(o.Id) && o.Joins.IsEmpty && o.Count is null))
            context.Diagnostics.Warning(
                "APP606",
                organ.Span,
                $"No clause says who fills the seats of {organ.Name}. If one falls vacant, it stays empty.",
                repair: "Add a clause that does. For help: apparat words elects, or appoints, or coopts."
            );
    }

    // Where some are named and nobody else stands ready, a body may have more seats than there are people.
    private static void Enough(BindingContext context, Scenario s)
    {
        var people = s.Cast.People.Length;
        if (people == 0 || s.Cast.Cadres > 0)
            return;
        var large = s.Charter.Organs.Where(o => o.Seats > people && o is { Counted: false, Count: null, Joins.IsEmpty: true }).ToList();
        if (large.Count > 0)
            context.Diagnostics.Warning(
                "APP618",
                large[0].Span,
                $"The scenario has only {(people == 1 ? "1 person" : $"{people} people")}, too few for {string.Join(", ", large.Select(o => $"{o.Name} ({o.Seats} seats)"))}. The other seats stay empty.",
                "people without names who can be chosen",
                $"Add a line \"other eligible people: {ReadyForASeat * large.Sum(o => o.Seats)}\", or name more people."
            );
    }

    private static void Days(BindingContext context, Scenario s)
    {
        foreach (var e in s.Events.Where(e => e.Date < s.Calendar.From || e.Date > s.Calendar.Until))
            context.Diagnostics.Warning(
                "APP607",
                e.Span,
                $"\"{e.Name}\" on {e.Date:yyyy-MM-dd} never happens, because the scenario runs from {s.Calendar.From:yyyy-MM-dd} to {s.Calendar.Until:yyyy-MM-dd}."
            );
    }

    private static void Branches(BindingContext context, Scenario s)
    {
        foreach (
            var organ in s.Charter.Organs.Where(o =>
                o.LeadsBranches && (s.Cast.Branches.Length < o.Seats || s.Cast.Branches.Length > Math.Max(o.Seats, o.MostSeats))
            )
        )
            context.Diagnostics.Error(
                "APP608",
                organ.Span,
                $"Each seat of {organ.Name} leads a branch. It has {organ.Seats} seats, but the scenario has {s.Cast.Branches.Length} branches.",
                "one branch for each seat",
                $"branches: {{number: {organ.Seats}}}"
            );
    }

    private static void Parts(BindingContext context, Scenario s)
    {
        if (!s.Cast.Branches.IsEmpty)
            return;
        foreach (var clause in s.Charter.Clauses.Where(c => c.Rules.Any(r => r.NeedsBranches)))
            context.Diagnostics.Error(
                "APP619",
                clause.Span,
                $"Clause {clause.Id} is about branches, but the scenario has none.",
                "branches: {number: 16}",
                "Add the branches, and write \"leads branches: yes\" for the body in which each of them has a seat. If there are no branches, say who elects: \"Members elect Council\"."
            );
    }

    // Some may sit in a body for another that sends them; where nobody is known to, its own members are meant.
    private static void Quorums(BindingContext context, Scenario s)
    {
        var rules = s.Charter.Clauses.SelectMany(c =>
            c.Rules.SelectMany(r => r.AllNorms.OfType<QuorumNorm>().Select(n => (Clause: c, Norm: n)))
        );
        foreach (var (clause, norm) in rules.Where(r => !Sits(r.Norm.Of, r.Norm.Body) && !Sits(r.Norm.Body, r.Norm.Of)))
            context.Diagnostics.Warning(
                "APP621",
                clause.Span,
                $"Clause {clause.Id} counts members of {s.Charter[norm.Of].Name} for the quorum of {s.Charter[norm.Body].Name}, where they have no seat.",
                $"how many of {s.Charter[norm.Body].Name} must be there",
                $"Name its own members: \"{s.Charter[norm.Body].Name} needs a majority of {s.Charter[norm.Body].Name}\"."
            );

        bool Sits(OrganId who, OrganId body) =>
            who == body
            || s.Charter[who].OfficeOf == body
            || s.Charter[body].Pool.Contains(who)
            || s.Charter[body].Joins.Any(j => Sits(who, j))
            || s.Charter.Clauses.SelectMany(c => c.Rules).Any(r => Sends(r, who, body));
    }

    // By virtue of an office, as those who may be chosen, or as those who must be.
    private static bool Sends(Rule rule, OrganId who, OrganId body) =>
        (
            rule is SelectionRule filling
            && filling.Fills.Contains(body)
            && (filling.ByVirtueOf == who || rule.Tails.Any(t => t.OnlyFrom == who))
        ) || rule.Norms.OfType<EligibilityNorm>().Any(n => n.Organ == body && n.Other == who);

    private static void ClauseChanges(BindingContext context, Scenario s)
    {
        foreach (var e in s.Events)
        {
            foreach (
                var clause in e.Happening.Enacts.Select(x => x.Clause).Where(c => s.Charter.Clauses.First(x => x.Id == c).Rules.IsEmpty)
            )
                context.Diagnostics.Error(
                    "APP615",
                    e.Span,
                    $"Clause {clause} has no text before this change.",
                    repair: $"Write in clause {clause} which rule applies until {e.Date:yyyy-MM-dd}, or change another clause."
                );
        }
    }

    // A seat in a joint meeting is really a seat in one of its parts, so clauses must name that part.
    private static void Joint(BindingContext context, Scenario s)
    {
        foreach (
            var (clause, organ) in Held(s, Hold.Fill, Hold.List, Hold.Confirm, Hold.Remove, Hold.Expel)
                .Where(x => !x.Organ.Joins.IsEmpty && !s.Charter.HasParts(x.Organ.Id))
        )
        {
            var parts = organ.Joins.Select(j => s.Charter[j].Name).ToList();
            context.Diagnostics.Error(
                "APP616",
                clause.Span,
                $"Clause {clause.Id} is about who sits in {organ.Name}, but that is a joint meeting of {string.Join(" and ", parts)} and has no seats of its own.",
                "a body with seats",
                $"Write whose seats you mean: {string.Join(" or ", parts)}."
            );
        }
    }

    private static void Unread(BindingContext context, Scenario s)
    {
        var leaders = s.Charter.Organs.FirstOrDefault(o => o.LeadsBranches);
        foreach (var (clause, organ) in Held(s, Hold.Press).Where(x => !x.Organ.LeadsBranches))
            context.Diagnostics.Warning(
                "APP617",
                clause.Span,
                $"Clause {clause.Id} is about what {organ.Name} publishes, but this body leads no branches. So no member reads it, and it has no effect.",
                "a body that leads branches",
                leaders is null
                    ? $"Add branches, and write \"leads branches: yes\" for {organ.Name} if each of its seats leads one."
                    : $"Write {leaders.Name} instead."
            );
    }

    private static IEnumerable<(Clause Clause, Organ Organ)> Held(Scenario s, params Hold[] holds) =>
        s
            .Charter.Clauses.SelectMany(c => c.Rules.SelectMany(r => r.AllInfluences).Select(i => (Clause: c, i.To, i.Hold)))
            .Where(x => holds.Contains(x.Hold))
            .Select(x => (x.Clause, s.Charter[x.To]))
            .Distinct();

    private static void Asked(BindingContext context, Scenario s)
    {
        if (s.Question is not { } q)
            return;
        if (!s.Cast.Contenders.Contains(q.Holder))
            context.Diagnostics.Error(
                "APP609",
                s[q.Holder].Span,
                $"The question is about {s[q.Holder].Name}, who is not one of the contenders.",
                repair: $"Add {s[q.Holder].Name} to contenders."
            );
        if (!s[q.Holder].Holds.Contains(q.Office))
            context.Diagnostics.Error(
                "APP611",
                s[q.Holder].Span,
                $"According to the question, {s[q.Holder].Name} holds {s.Charter[q.Office].Name} on the first day, but that is not so under \"people\".",
                repair: $"Add {s.Charter[q.Office].Name} to what {s[q.Holder].Name} holds, or write the real holder in the question."
            );
        HeldAtTheRecord(context, s);
    }

    // Sizes and meetings are listed by body: a line for each, not one for each day.
    private static void HeldAtTheRecord(BindingContext context, Scenario s)
    {
        var recorded = s.Events.Where(e => e.Kind == FactKind.Recorded).ToList();
        var lines = new List<string>();
        foreach (var organ in s.Charter.Organs)
        {
            var sizes = recorded
                .Where(e => e.Happening is ISizeChange size && size.Organ == organ.Id)
                .Select(e => $"{e.Date:yyyy-MM-dd}")
                .ToList();
            var held = new List<string>();
            if (sizes.Count > 0)
                held.Add($"its new size on {string.Join(", ", sizes)}");
            if (!organ.Meets.Dates.IsEmpty)
                held.Add($"its {Writing.Count(organ.Meets.Dates.Length, "meeting")}");
            if (held.Count > 0)
                lines.Add($"- {organ.Name}: {string.Join("; ", held)}");
        }
        lines.AddRange(recorded.Where(e => e.Happening is not ISizeChange).Select(e => $"- {e.Name}, {e.Date:yyyy-MM-dd}"));
        if (lines.Count == 0)
            return;
        var first = recorded.Select(e => e.Span).Concat(s.Charter.Organs.Where(o => !o.Meets.Dates.IsEmpty).Select(o => o.Span)).First();
        context.Diagnostics.Note(
            "APP610",
            first,
            $"Every run keeps these facts as they really were, although people could have decided otherwise:\n{string.Join("\n", lines)}",
            "You need not change anything. Reports also show the answer if every body keeps its starting size."
        );
    }

    private static void Defaults(BindingContext context, Scenario s)
    {
        var defaults = s.Charter.Clauses.Where(c => c.DefaultOf is not null).ToList();
        if (defaults.Count == 0)
            return;
        var writer = new SentenceWriter(context.Lexicon, s);
        context.Diagnostics.Note(
            "APP613",
            defaults[0].Span,
            $"\"{defaults[0].DefaultOf}\" adds this to your rules:\n{string.Join("\n", defaults.SelectMany(c => c.Rules.Select(r => $"- {c.Id}: {writer.Write(r)}")))}",
            "A clause of your own replaces a default, unless the law is binding there. This is not legal advice."
        );
    }

    private static void Played(BindingContext context, Scenario s)
    {
        var all = NotPlayed.In(s);
        if (all.IsEmpty)
            return;
        context.Diagnostics.Note(
            "APP612",
            s.InForce.Provisions.First(p => p.Name == all[0].Provisions[0]).Clause.Span,
            $"{NotPlayed.Heading}\n{string.Join("\n", all.Select(n => $"- {n.Text}"))}"
        );
    }
}
