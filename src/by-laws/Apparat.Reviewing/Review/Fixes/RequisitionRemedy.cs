using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets a tenth of the members call a meeting that nobody else calls, or not in time.</summary>
internal sealed class RequisitionRemedy : RemedyProposer
{
    private const int Days = 30;

    public override IEnumerable<string> ChangesToTry(RemedyContext draft)
    {
        foreach (var members in draft.Members)
        {
            var who = new Portion(new Quantity(10, 100), members);
            foreach (var call in draft.Charter.Norms<CallNorm>().Where(c => draft.Sentences.Any(s => s.Name == c.Name)))
                yield return draft.Insert(
                    new Requisitions(who, call.Norm.Meeting) { Tails = [new InDefault(call.Norm.By, new Period(Days, TimeUnit.Days))] }
                );
            if (draft.About.Any(o => draft.Charter.SameMeet(o, members)))
                yield return draft.Insert(new Requisitions(who, members));
        }
    }

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "MTG005" => Requisition(point, replaces: null),
            "MTG010" => Requisition(point, point.Cause),
            _ => null,
        };

    private static ProposedFix Requisition(FixContext point, string? replaces)
    {
        var caller = point.Rules.ElectedBy(point.Body) is { } board ? $" by {point.Rules.The(board)}" : "";
        var notice = point.Rules.Rows.On(new(BodyIds.Members, RuleIds.Notice, MeetingKind.Annual)) is GapRow { IsSure: true }
            ? "in writing to each of them at least 14 days ahead"
            : "as for any other meeting";
        return new(
            $"On the written request of one tenth of {point.The}, a special meeting of {point.The} shall be called{caller}. Its notice shall state its purpose, and be given {notice}. "
                + "If no notice is given within 30 days of the request, those who asked may call the meeting themselves.",
            (replaces, new Requisitions(point.Of(new(10, 100)), point.Body))
        );
    }
}
