namespace Apparat.Model;

/// <summary>What a defeat in a vote does to a contender, beyond the offence that it is in any case.</summary>
public abstract record DefeatRule : Word
{
    /// <summary>For how many months a contender lies low after the first loss of a post; 0 if nobody does.</summary>
    public virtual double MonthsOfSubmission(Situation now) => 0;

    /// <summary>
    /// The probability that backing a failed revolt earns a contender the loss of the top seat. Above 0, a motion that is overturned has
    /// failed too.
    /// </summary>
    public virtual double ChanceOfForfeit(Situation now) => 0;

    /// <summary>Whether a contender lies low after every lost seat, and not only after the first.</summary>
    public virtual bool RenewsTruce => false;

    /// <summary>Whether the sanctions beyond the loss of the top seat need all their offences, however few leaders are left.</summary>
    public virtual bool DelaysExpulsion => false;

    /// <summary>Whether allies who lose a vote count as a faction only if their allies in the top body lost it with them.</summary>
    public virtual bool SparesSplitAlliances => false;

    /// <summary>Whether the answer to a failed challenge must be a sanction.</summary>
    public virtual bool AnswersWithSanctions => false;
}
