namespace Apparat.Readers;

/// <summary>What a rule of procedure holds for: one kind of decision, or all business at one kind of meeting.</summary>
internal enum ProcedureScope
{
    Amend,
    Remove,
    Expel,
    Call,
    Annual,
    Special,
    Regular,
    BoardRegular,
    BoardSpecial,
}

/// <summary>What a rule of procedure asks for. <c>corpus/procedures.md</c> of the trainer defines each.</summary>
internal enum Duty
{
    Propose,
    HandIn,
    Notice,
    Service,
    Convene,
    Warn,
    Hearing,
    Grounds,
    Before,
    Twice,
    Quorum,
    Vote,
    Voting,
    Limit,
    After,
    Appeal,
}

/// <summary>How likely a sentence has each scope and each duty.</summary>
/// <param name="scores">The log odds of the scopes, and then those of the duties.</param>
internal sealed class DutyOdds(double[] scores)
{
    public const int Scopes = (int)ProcedureScope.BoardSpecial + 1;
    public const int Width = Scopes + (int)Duty.Appeal + 1;

    public double[] All { get; } = Array.ConvertAll(scores, StableMath.Logistic);

    public double this[Duty duty] => All[Scopes + (int)duty];

    public double OfAny(ProcedureScope[] scopes) => scopes.Max(scope => All[(int)scope]);
}
