using System.Collections.Immutable;

namespace Apparat.Tests;

/// <summary>Steps that the commands take one by one, in one call.</summary>
internal static class ShortCalls
{
    extension(Proposal)
    {
        /// <summary>Reads the current rules and a proposal. A redline holds both versions, so with one <paramref name="current"/> may be empty.</summary>
        /// <exception cref="DocumentException">A file cannot be read, or the proposal does not give both versions.</exception>
        public static Proposal Read(
            IReadOnlyList<DocumentSource> current,
            IReadOnlyList<DocumentSource> proposed,
            IDocumentPrograms? programs = null,
            IProgress<double>? progress = null,
            CancellationToken cancel = default
        )
        {
            var proposal = Proposal.ReadSentences(current, proposed, programs, progress, cancel);
            return proposal with
            {
                Current = Import.ReadRules(proposal.Current, cancel),
                Proposed = Import.ReadRules(proposal.Proposed, cancel),
            };
        }
    }

    extension(CardPage)
    {
        /// <summary>Makes the page.</summary>
        /// <param name="table">The settings simulated; with all of them every switch has an answer.</param>
        /// <param name="colophon">How it was made: the command first.</param>
        /// <param name="claims">What is often said, judged on the record, for the lesson; none unless given.</param>
        /// <param name="provisions">The provisions of the charter in words; by their numbers unless given.</param>
        public static string Of(
            CardTable table,
            ImmutableArray<string> colophon,
            ImmutableArray<JudgedClaim> claims = default,
            ImmutableDictionary<string, string>? provisions = null
        ) => CardPage.Of(table, colophon, new LessonMaterial(claims.IsDefault ? [] : claims), provisions);
    }

    extension(RemedySearch)
    {
        public static ImmutableArray<AmendAnswer> Answers(Scenario scenario, string? finding, AmendGoal goal, int most = 2) =>
            RemedySearch.Report(scenario, finding, goal, most, int.MaxValue).Answers;
    }
}
