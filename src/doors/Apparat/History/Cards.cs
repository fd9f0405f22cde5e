using System.Text;

namespace Apparat;

/// <summary>Cards: mechanisms under textbook names, switched off and on, compared and put into an essay plan.</summary>
public static class Cards
{
    /// <summary>Simulates settings of the cards.</summary>
    /// <param name="scenario">It must ask a question and declare cards.</param>
    /// <param name="settings">The combinations to simulate. In each, bit <c>i</c> is set if card <c>i</c> is on.</param>
    /// <param name="late">Whether what each card still adds from the question's branch on is asked too.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="runs">Runs in each setting with all cards, none, all but one or one alone.</param>
    /// <param name="otherRuns">Runs in each other setting.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Told how far the runs have come.</param>
    /// <param name="cancel">When cancelled, the settings that are finished are answered from, and the table says so.</param>
    /// <exception cref="ArgumentException">The scenario has no question or has no cards.</exception>
    public static Task<CardTable> Play(
        Scenario scenario,
        ImmutableArray<int> settings,
        bool late,
        ulong seed,
        int runs,
        int otherRuns,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    ) =>
        Explain.Answer(
            new CardStudy(scenario, settings, late, seed, runs, otherRuns),
            new EnsembleSet(),
            runner ?? new LocalRunner(),
            progress,
            cancel
        );

    /// <summary>The claims that cards name, judged, each once.</summary>
    /// <exception cref="ArgumentException">A card names a claim that the ledger does not have.</exception>
    internal static ImmutableArray<JudgedClaim> ClaimsOf(ImmutableArray<Card> cards, Ledger? ledger)
    {
        var known = ledger?.Claims.ToDictionary(c => c.Claim.Id) ?? [];
        return
        [
            .. cards
                .SelectMany(c => c.Claims.Select(id => (Card: c.Name, Id: id)))
                .DistinctBy(c => c.Id)
                .Select(c =>
                    known.TryGetValue(c.Id, out var claim)
                        ? claim
                        : throw new ArgumentException($"The card \"{c.Card}\" names the claim \"{c.Id}\", but there is no such claim.")
                ),
        ];
    }

    /// <summary>Reads a table made earlier, and simulates a few runs to see that it is of this scenario and this engine.</summary>
    /// <param name="text">The table as <see cref="CardJson"/> writes it.</param>
    /// <param name="scenario">The scenario it is said to be of.</param>
    /// <exception cref="ResultException">It is no table, edited, of other cards, or of runs that are not simulated so any more.</exception>
    internal static async Task<CardTable> Read(string text, Scenario scenario)
    {
        if (JsonChecksum.Fails(Encoding.UTF8.GetBytes(text)))
            throw new ResultException(
                "This table was changed after Apparat saved it. Make it again: apparat cards <scenario> --all --out FILE",
                damaged: true
            );
        CardTable table;
        try
        {
            table = CardJson.Read(text, scenario);
        }
        catch (FormatException e)
        {
            throw new ResultException($"{e.Message} Make it again: apparat cards <scenario> --all --out FILE", damaged: true);
        }
        var probe = new List<Fingerprint>();
        foreach (var plan in CardStudy.Probe(scenario, table.Seed))
        {
            var few = table.Runs < CardStudy.ProbeRuns ? plan with { Numbers = [.. plan.Numbers.Take(table.Runs)] } : plan;
            probe.Add((await new LocalRunner().Run(few).ConfigureAwait(false)).Fingerprint);
        }
        if (Fingerprint.Combine(probe) != table.Probe)
            throw new ResultException(
                "This table is out of date: the scenario or the program has changed, and the same runs now give other results. Make it again: apparat cards <scenario> --all --out FILE",
                damaged: true
            );
        return table;
    }
}
