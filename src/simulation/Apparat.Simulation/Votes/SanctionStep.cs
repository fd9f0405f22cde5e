namespace Apparat.Simulation;

/// <summary>Sanctions from mild to grave. The value of each is the number of offences that earn it.</summary>
internal enum SanctionStep
{
    None,
    Reprimand,
    LossOfPost,
    LossOfPrize,
    LossOfVote,
    Expulsion,
}
