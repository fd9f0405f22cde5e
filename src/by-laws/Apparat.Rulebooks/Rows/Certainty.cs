namespace Apparat.Rulebooks;

/// <summary>Who vouches for the whole of an answer, as users are told. What may follow from it is its <see cref="Trust"/>.</summary>
internal enum Certainty
{
    PleaseCheck,
    Sure,
    ReadByModel,
    Confirmed,
}
