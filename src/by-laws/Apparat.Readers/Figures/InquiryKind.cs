namespace Apparat.Readers;

/// <summary>What sort of answer a question wants.</summary>
internal enum InquiryKind
{
    /// <summary>Any other subject: a rule without a count, or else passages.</summary>
    Other,

    /// <summary>How many must be there.</summary>
    Quorum,

    /// <summary>How many votes it takes.</summary>
    Vote,

    /// <summary>How many must ask for a meeting.</summary>
    Signatures,

    /// <summary>How long before a meeting something is due.</summary>
    Notice,

    /// <summary>How to do something.</summary>
    Steps,
}
