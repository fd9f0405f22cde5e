namespace Apparat;

/// <summary>Public types that may still change in the next release are marked as experimental under this id.</summary>
internal static class ExperimentalApi
{
    public const string Id = "APPARAT001";
}
