using System.Collections.Immutable;

namespace Apparat.Tests;

/// <summary>Invented rules with a circle.</summary>
internal static class CureSamples
{
    public const string Heron = """
        Rules of the Heron Boat Society

        1. The Society is managed by a Board of seven directors.

        2. The directors shall be elected each year by the outgoing Board.

        3. Any adult may become a member by paying the subscription.

        4. Twenty members are a quorum at a general meeting.

        5. These rules may be amended by two thirds of the members voting at a general meeting.
        """;

    public const string Kiln = """
        # Bylaws of the Kiln Guild

        ## Article I. Members

        ### Section 1. Joining

        Any adult may become a member by paying the dues. Each member has one vote.

        ### Section 2. Meetings

        The annual meeting of the members is held in May. Ten members are a quorum.

        ## Article II. Board

        ### Section 1. Number

        The affairs of the Guild shall be managed by a Board of five to nine directors.

        ### Section 2. Election

        (a) The directors shall be elected by a two-thirds vote of the Board, after hearing the Founders Circle.

        (b) Each director shall serve for a term of three years.

        (c) No director may be paid & no director may borrow.

        ### Section 3. Removal

        Any director may be removed, with or without cause, by the Board.

        ### Section 4. Vacancies

        A vacancy on the Board shall be filled by the Board for the rest of the term.

        ### Section 5. Reserve

        The Board may increase the number of directors at any time.

        ## Article III. Officers

        ### Section 1. Election

        The Board shall elect a Chair and a Treasurer. A vacancy in any office shall be filled by the Board.

        ### Section 2. Duties

        The Chair shall announce each election under Article II, Section 2.

        ## Article IV. Amendments

        These Bylaws may be amended by a majority of the Board.
        """;

    public const string Alder = """
        Rules of the Alder Trust

        1. The Trust has no members.

        2. The Board has seven trustees.

        3. The trustees shall be elected by the Board.

        4. Each trustee serves for a term of two years. There is no limit on the number of terms.

        5. These rules may be amended by two thirds of the Board.
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static ProposedCure CureOf(string text) =>
        ProposedCure.For(TypedRules.Open(text, file: text.StartsWith('#') ? "rules.md" : "rules.txt"), Cancel)!;

    public static CureDraft DraftOf(string text, CureChoices? choices = null) => CureOf(text).Draft(choices ?? CureChoices.None, Cancel);

    public static CureChoices With(params (string Slot, string Value)[] slots) => CureChoices.None with { Slots = slots.ToDictionary() };

    public static ImmutableArray<string> Remarks(this CureDraft draft, string title) =>
        draft.Notes.Single(note => note.Title == title).Remarks;

    /// <summary>The id of the sentence to keep or strike that has some words.</summary>
    public static string IdOf(this CureDraft draft, string words) =>
        draft.Conflicts.Concat(draft.Others).Single(sentence => sentence.Text.Contains(words, StringComparison.Ordinal)).Id;

    public static AmendedClause At(this CureDraft draft, string place) =>
        draft.Changes.Single(section => section.Citation.StartsWith(place, StringComparison.Ordinal));
}
