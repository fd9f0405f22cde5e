namespace Apparat.Simulation;

/// <summary>Some of a number of persons, one after another in no order.</summary>
internal sealed class PersonSet(int persons)
{
    private readonly int[] _members = new int[persons];

    // The place of each among the members, counted from 1; 0 for others.
    private readonly int[] _place = new int[persons];
    private int _count;

    public ReadOnlySpan<int> Members => _members.AsSpan(0, _count);

    public bool Has(int person) => _place[person] > 0;

    public void Clear()
    {
        foreach (var person in Members)
            _place[person] = 0;
        _count = 0;
    }

    /// <summary>Takes a person in or leaves them out.</summary>
    public void Put(int person, bool isIn)
    {
        ref var place = ref _place[person];
        if (isIn == (place > 0))
            return;
        if (isIn)
        {
            _members[_count++] = person;
            place = _count;
            return;
        }
        var last = _members[--_count];
        _members[place - 1] = last;
        _place[last] = place;
        place = 0;
    }
}
