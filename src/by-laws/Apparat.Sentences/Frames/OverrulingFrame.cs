namespace Apparat.Sentences;

/// <summary>Who can stop or undo the decisions of another body.</summary>
internal sealed class OverrulingFrame() : RuleFrame($"{Overrule.Cues} referendum petition")
{
    private static readonly VerbFamily Overrule = new(
        "override|overrule|overturn|reverse|rescind|veto",
        "overridden|overruled|overturned|reversed|rescinded|vetoed|countermanded",
        "overriding",
        "decision|action|veto|resolution|ruling|act [..] of|by BODIES | <body> 's decision|action|veto | BODIES | them|decision|veto"
    );
    private static readonly TokenPattern Petition = new([
        new(
            "referendum/on-petition",
            "A referendum is held on a petition of fifty members.",
            "petition|request [signed] of|by|from some=PORTION"
        ),
        new("referendum/on-demand", "Fifty members may demand a referendum.", "^ some=PORTION shall demand|request|require|petition"),
    ]);

    protected override void Read(ParsedStatement s)
    {
        foreach (var act in Overrule.In(s).Where(a => a.Object.Length > 0))
        {
            var form =
                act.Verb.Symbol is "veto" or "vetoed" ? RuleTemplate.Vetoes
                : s.How.Has(ConditionKinds.Petition) ? RuleTemplate.Overturns
                : RuleTemplate.Overrides;
            var whose =
                act.Object.Bodies() is [_, ..] named ? named
                : act.Object.Has("veto") ? [.. s.Context.Recent(RuleTemplate.Vetoes).Select(r => r.Actor!)]
                : s.Conditions.SelectMany(c => c).Bodies();
            foreach (var target in whose.Except(act.Agents).Where(b => b.HasSeats || form == RuleTemplate.Vetoes))
                SayForAgents(s, act, by => new(form, by, target));
        }
        if (
            s.Main.Has("referendum", "ballot")
            && !s.IsNegative
            && Petition.Find(s.Words) is { } petition
            && petition.Body("some") is { HasSeats: false } members
            && s.Who.Governing is { } board
        )
            s.Say(
                new DraftRule(RuleTemplate.Overturns, members, board).With(DraftCondition.PetitionOf(petition["some"], members)),
                petition.Words,
                sure: s.Words.Has("decision", "action") && s.Words.Bodies().Contains(board)
            );
    }
}
