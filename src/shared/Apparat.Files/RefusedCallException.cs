namespace Apparat.Files;

/// <summary>A request, or a move in the game, has no answer, for a reason that the user can understand.</summary>
internal sealed class RefusedCallException(string message) : Exception(message)
{
    public static RefusedCallException At(SourceSpan place, string message) => new($"{place.File}, line {place.Line}: {message}");
}
