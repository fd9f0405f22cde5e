namespace Apparat.Vocabulary;

/// <summary>The step of <see cref="FriedkinJohnsen"/> on a list of ties, so that it costs no more than there are ties.</summary>
internal sealed class InfluenceNetwork : Discussion
{
    // All by the person's number.
    private readonly (int Speaker, double Weight)[][] _ties;
    private readonly double[] _susceptibility;
    private readonly double?[] _said;

    public InfluenceNetwork(Scenario scenario, IReadOnlyList<Participation> sentences)
    {
        // In order of key, so that no sum depends on the order of lines in a file.
        var ties = sentences.OfType<ListensTo>().OrderBy(t => scenario[t.Speaker].Key).ToLookup(t => t.Listener);
        _ties = [.. scenario.Cast.People.Select(p => ToOthers([.. ties[p.Id]]))];
        _susceptibility = [.. _ties.Select(row => row.Sum(t => t.Weight))];
        foreach (var stated in sentences.OfType<OpenToInfluence>())
            _susceptibility[stated.Listener.Index] = stated.Part.ToDouble();
        _said = new double?[_ties.Length];
    }

    public override void Round(int issue, ReadOnlySpan<PersonId> people, Span<double> first, Span<double> positions)
    {
        Array.Clear(_said);
        for (var i = 0; i < people.Length; i++)
            _said[people[i].Index] = positions[i];
        for (var i = 0; i < people.Length; i++)
        {
            var (person, own) = (people[i].Index, positions[i]);
            var heard = own;
            foreach (var (speaker, weight) in _ties[person])
                heard += weight * ((_said[speaker] ?? own) - own);
            // Someone who only speaks stays wherever other rules have moved them.
            if (_ties[person].Length > 0)
                positions[i] = first[i] + (_susceptibility[person] * (heard - first[i]));
        }
    }

    private static (int, double)[] ToOthers(ListensTo[] ties)
    {
        var whole = Math.Max(1, ties.Sum(t => t.Weight.ToDouble()));
        return [.. ties.Where(t => t.Speaker != t.Listener).Select(t => (t.Speaker.Index, t.Weight.ToDouble() / whole))];
    }
}
