namespace Apparat.Tests;

/// <summary>The saved reply of a language model still marks its essay.</summary>
public sealed class StoredEssays : OnReleasedFiles
{
    [Theory]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public async Task A_saved_reply_gives_the_same_marks(string release)
    {
        var essay = (await Run("claims", "history/bolshevik-party", "--essay", Path($"{release}/essay.txt"), "--json")).Json;

        Assert.Equal("language model", $"{essay["read_by"]}");
        Assert.Empty(essay["notices"]!.AsArray());
        Assert.Equal("supported, contradicted, supported, unknown", Listed(essay["sentences"]!.AsArray(), "verdict"));
    }
}
