namespace Apparat.Tests.Fitting;

/// <summary>Ten seats with an unknown turnover, 3 of which change hands in a month.</summary>
internal static class TenSeats
{
    public const string Until = "2000-01-31";
    public const string Fitted = "departures from Panel from 2000-01-01 to 2000-01-31: 3";
    public const string HeldOut = "departures from Panel from 2000-01-31 to 2000-02-29: 4";

    /// <summary>A seat changes with p = 1 - exp(-turnover). The posterior of p is Beta(4, 7), cut off where the prior ends.</summary>
    public static double ExactTurnover(double quantile) =>
        -Math.Log(1 - new Beta(4, 7).Quantile(quantile * StableMath.IncompleteBeta(1 - Math.Exp(-1), 4, 7)));

    public const string Text = $$"""
        scenario: Ten seats
        from: 2000-01-01
        until: 2000-03-31
        bodies:
          Panel: {seats: 10, rank: 0.5, turnover: 0..1}
          Board: {seats: 2, rank: 1, turnover: 0}
          Chair: {office of: Board}
        people:
          Ada: {holds: [Board, Chair]}
          Basil: {holds: [Board]}
        contenders: [Ada, Basil]
        cadres: 400
        clauses:
          1: Panel is drawn by lot
          2: Chair dismisses Board
        outcomes:
          rules(X): X sits in Board and no other living contender does
        question: {text: Does the office matter?, office: Chair, holder: Ada, decisive body: Board, prize: Board, main outcome: rules}
        facts:
          {{Fitted}}
          {{HeldOut}}

        """;
}
