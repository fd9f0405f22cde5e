namespace Apparat.Rulebooks;

/// <summary>One change of a fix.</summary>
/// <param name="Safeguard">What it does.</param>
/// <param name="Rules">Those that it was tried on, which have the names of its bodies.</param>
internal sealed record TestedChange(Safeguard Safeguard, Organisation Rules)
{
    public string Sentence => $"{Writing.Capital(Safeguard.InWords(Rules))}.";
}
