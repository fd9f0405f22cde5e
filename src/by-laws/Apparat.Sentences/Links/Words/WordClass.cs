namespace Apparat.Sentences;

/// <summary>The classes of <c>link-words.txt</c>. A word may be in several.</summary>
[Flags]
internal enum WordClass : long
{
    None = 0,
    Article = 1L << 0,
    Preposition = 1L << 1,

    /// <summary>It opens a clause that states no rule, as "if" does.</summary>
    Condition = 1L << 2,

    /// <summary>It ends a clause.</summary>
    Break = 1L << 3,
    Relative = 1L << 4,
    Adverb = 1L << 5,

    /// <summary>It only ends in "ly".</summary>
    NoAdverb = 1L << 6,

    /// <summary>It stands before a name and is no part of it, as "outgoing" does.</summary>
    Filler = 1L << 7,
    Rest = 1L << 8,
    AlsoNoun = 1L << 9,
    Pronoun = 1L << 10,
    Self = 1L << 11,
    Seat = 1L << 12,
    Anybody = 1L << 13,
    Nobody = 1L << 14,
    Member = 1L << 15,
    Candidate = 1L << 16,
    Successor = 1L << 17,
    Applicant = 1L << 18,

    /// <summary>One who sits on a governing body.</summary>
    Sitter = 1L << 19,
    Delegate = 1L << 20,
    Assembly = 1L << 21,

    /// <summary>A body that often governs.</summary>
    Board = 1L << 22,

    /// <summary>Any other body.</summary>
    Group = 1L << 23,
    Office = 1L << 24,

    /// <summary>Ordinary members or voters, unless somebody chooses them.</summary>
    People = 1L << 25,
    Meeting = 1L << 26,

    /// <summary>An organisation, or a branch of one.</summary>
    Organisation = 1L << 27,

    /// <summary>Somebody outside the rules, unless those say who chooses them.</summary>
    Outsider = 1L << 28,
    Main = 1L << 29,
    Lesser = 1L << 30,
    Time = 1L << 31,
    Thing = 1L << 32,

    /// <summary>It says what kind of vote or right is meant.</summary>
    Manner = 1L << 33,

    /// <summary>It stands for many people without being a plural.</summary>
    Crowd = 1L << 34,

    /// <summary>It is seldom used of anything but power or membership.</summary>
    Governance = 1L << 35,

    /// <summary>An outsider who is one person.</summary>
    Title = 1L << 36,

    Body = Board | Group | Assembly,
    Somebody = Body | Office | Sitter | Delegate | People | Member | Outsider,
}
