namespace Apparat.Seats;

/// <summary>The usual words for a member's side and for a vote's result. A word with two meanings, such as "A" or "no vote", is not here.</summary>
internal static class VoteWords
{
    private static readonly Dictionary<string, Side> Sides = new (Side Side, string Words)[]
    {
        (
            Side.For,
            "for, yes, y, aye, ayes, yea, yeas, yay, in favour, in favor, favour, favor, voted for, voted in favour, voted yes, support, supported, approve, agree, pro, content, "
                + "majority, assenting, concur, concurring, concurrence, oui, pour, ja, si, sí, sì, sim, voor, dafür, a favor, afirmativo, favorevole, za"
        ),
        (
            Side.Against,
            "against, no, n, nay, nays, noe, noes, opposed, oppose, in opposition, voted against, voted no, disagree, not content, minority, "
                + "dissent, dissenting, dissented, non, contre, nein, nej, nei, não, nao, tegen, dagegen, contra, en contra, negativo, contrario, przeciw"
        ),
        (
            Side.Abstain,
            "abstain, abst, abstained, abstains, abstaining, abstention, abstentions, abstenu, present, present not voting, enthaltung, enthalten, abstención, "
                + "abstencion, abstenção, abstencao, astenuto, onthouding, avstår, wstrzymał się"
        ),
        (
            Side.Absent,
            "absent, absence, excused, excused absence, absent excused, recused, recuse, recusal, not present, not voting, non voting, nv, "
                + "did not vote, didn't vote, not voted, did not participate, not participating, no vote recorded, apologies, away, on leave, "
                + "leave of absence, conflict, conflict of interest, declared conflict, ineligible, abwesend, nicht abgegeben, "
                + "ausente, assente, afwezig, frånvarande, nieobecny, non votant"
        ),
        (Side.Unknown, "unknown"),
    }
        .SelectMany(side => side.Words.Split(", "), (side, word) => (word.Replace(" ", "", StringComparison.Ordinal), side.Side))
        .ToDictionary();

    private static readonly string[] Failures =
    [
        .. "lost rejected reject failed fail fails defeated denied negatived refused fell rechazado rechazada rejeitado rejeitada rejeté rejetée abgelehnt ablehnung respinto verworpen no false".Split(
            ' '
        ),
        "veto sustained",
    ];

    // They deny only before the verb. After it they head a total: "Aprovado. Sim: 30; Não: 10".
    private static readonly string[] Denials = ["no", "não", "nao", "non", "pas", "nicht", "niet"];

    private static readonly string[] SuccessesAbroad =
    [
        "aprobado",
        "aprobada",
        "aprovada",
        "adoptée",
        "aprovado",
        "adopté",
        "angenommen",
        "zustimmung",
        "approvato",
        "aangenomen",
    ];

    private static readonly string[] Successes =
        "carried carries passed pass passes adopted agreed approved accepted confirmed ratified overridden sustained guilty yes true".Split(
            ' '
        );

    /// <summary>Null for any other word. A remark in brackets, as in "Absent (ill)", makes no difference. "Yes (paired)" may be no ballot.</summary>
    public static Side? SideOf(string text) =>
        Sides.TryGetValue(Words(text.Split('(')[0], ""), out var side) && (side is not (Side.For or Side.Against) || !text.Contains('('))
            ? side
            : null;

    /// <summary>Whether a result such as "Cloture Motion Agreed to" says that the motion carried; null if it says neither.</summary>
    public static bool? IsCarried(string text)
    {
        var said = $" {Words(string.Concat(text.Select(c => char.IsLetter(c) ? c : ' ')), " ")} ";
        // "No" is a result only by itself: "Carried, 5 yes, 2 no".
        bool Says(string word) =>
            word is "yes" or "no" or "true" or "false" ? said == $" {word} " : said.Contains($" {word} ", StringComparison.Ordinal);
        return text is "0" or "1" ? text is "1"
            : Array.Exists(Failures, Says) ? false
            : Array.Exists(Successes, Says) ? !Says("not")
            : Array.Find(SuccessesAbroad, Says) is { } verb ? !said.Split(' ').TakeWhile(word => word != verb).Any(Denials.Contains)
            : null;
    }

    /// <summary>Whether a result only repeats the ballots: "5-4", "tied".</summary>
    public static bool IsOnlyAScore(string result) =>
        PlainText.Keyword(result) is "tie" or "tied" or "tie vote" or "unanimous" || (result.Length > 2 && !result.Any(char.IsLetter));

    private static string Words(string text, string between) =>
        string.Join(between, PlainText.Keyword(text).Split([' ', '_', '-', ','], StringSplitOptions.RemoveEmptyEntries));
}
