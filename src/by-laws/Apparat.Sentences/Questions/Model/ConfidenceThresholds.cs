namespace Apparat.Sentences;

/// <summary>The probabilities from which an answer counts as sure.</summary>
/// <param name="Main">For the main questions.</param>
/// <param name="Further">For the others, of which the reader has seen fewer examples.</param>
internal sealed record ConfidenceThresholds(double Main, double Further)
{
    // Weak points rest on these answers, and each is shown with its clause. Held to the general threshold, most true ones would only be
    // asked about. The general threshold is fitted around these, so that the share of errors among all sure answers stays the same.
    private const double OfPowers = 0.85;
    private const double OfPlainPowers = 0.7;

    // Expulsions have many wordings, and one that is overlooked hides a weak point.
    private const double OfNoExpulsion = 0.97;

    public double For(int question, CanonicalAnswer likeliest) =>
        (RuleQuestion.All[question], likeliest.Text) switch
        {
            _ when question >= RuleQuestion.Main => Further,
            (RuleQuestion.ExpelledBy, _) when likeliest.IsSilent => Math.Max(Main, OfNoExpulsion),
            (RuleQuestion.BoardChosenBy, "members" or "board") or (RuleQuestion.MembersAmend, "majority") => OfPlainPowers,
            (RuleQuestion.AppealTo, _) when likeliest.IsSilent => OfPowers,
            (RuleQuestion.ExpelledBy or RuleQuestion.BoardAmends, _) when !likeliest.IsSilent => OfPowers,
            _ => Main,
        };
}
