namespace Apparat.Rulebooks;

/// <summary>How far an answer can be relied on.</summary>
internal enum Certainty
{
    PleaseCheck,
    Sure,
    ReadByModel,
    Confirmed,
}
