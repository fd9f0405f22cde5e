using System.Numerics;

namespace Apparat.Simulation;

/// <summary>What electors who vote as one know: the documents that most of them know, and in full if most know them so.</summary>
internal sealed class ElectorKnowledge(CompiledScenario compiled, DocumentsHeardInPart hearsay)
{
    private readonly int[] _knowing = new int[2 * (compiled.HeadCount + 1) * compiled.Scenario.Documents.Length];
    private readonly int[] _inFull = new int[2 * (compiled.HeadCount + 1) * compiled.Scenario.Documents.Length];

    private int Documents => compiled.Scenario.Documents.Length;

    /// <summary>Nobody is in any class yet.</summary>
    public void Clear()
    {
        Array.Clear(_knowing);
        Array.Clear(_inFull);
    }

    /// <summary>Counts what a member of a class knows.</summary>
    public void Add(int @class, int person)
    {
        for (var known = hearsay.Knows[person]; known != 0; known &= known - 1)
        {
            var document = BitOperations.TrailingZeroCount(known);
            _knowing[(@class * Documents) + document]++;
            _inFull[(@class * Documents) + document] += hearsay.IsInPart(document, person) ? 0 : 1;
        }
    }

    /// <summary>Gives a class, which votes as one person, what most of its members know.</summary>
    public void Share(int @class, int members, int person)
    {
        uint known = 0,
            inPart = 0;
        for (var document = 0; document < Documents; document++)
        {
            var at = (@class * Documents) + document;
            known |= 2 * _knowing[at] > members ? 1u << document : 0;
            inPart |= 2 * _inFull[at] > members ? 0 : 1u << document;
        }
        hearsay.Know(person, known, known & inPart);
    }
}
