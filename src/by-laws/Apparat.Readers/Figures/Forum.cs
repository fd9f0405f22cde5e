namespace Apparat.Readers;

/// <summary>Who meets, votes or signs.</summary>
internal enum Forum
{
    /// <summary>It is not said.</summary>
    Unknown,

    /// <summary>The voting members.</summary>
    Members,

    /// <summary>The main governing body.</summary>
    Board,
}
