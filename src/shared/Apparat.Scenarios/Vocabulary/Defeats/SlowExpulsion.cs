namespace Apparat.Vocabulary;

/// <summary>
/// The fewer leaders are left, the fewer offences a sanction needs. With this sentence, that holds only up to the loss of the top seat. The
/// loss of the seat in the decisive body always needs four offences, and expulsion five.
/// </summary>
[Sentence("expulsion needs all its offences", Example = "expulsion needs all its offences")]
internal sealed record SlowExpulsion : DefeatRule
{
    public override bool DelaysExpulsion => true;
}
