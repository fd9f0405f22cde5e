using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>Persons by number: the named, then cadres, then classes of electors.</summary>
internal sealed partial class CompiledScenario
{
    /// <summary>Named people; cadres and classes of electors follow them in every array over persons.</summary>
    public int People { get; private set; }
    public int Cadres { get; private set; }
    public int[] PeopleByKey { get; private set; } = [];
    public PersonId[] Heads { get; private set; } = [];

    /// <summary>How many heads take part in the struggle: first those who may win, then the other leaders.</summary>
    public int Contenders { get; private set; }

    /// <summary>Head number of each named person, -1 for others.</summary>
    public int[] HeadOf { get; private set; } = [];

    /// <summary>All persons, classes of electors included.</summary>
    public int Persons { get; private set; }
    public ulong[] PersonKey { get; private set; } = [];

    /// <summary>First of the elector classes of each organ: 2 (heads + 1) of them, those sent by a leader first, then those who follow freely.</summary>
    public int[] ClassOffset { get; private set; } = [];

    /// <summary>How many heads there are: the people whom others may follow.</summary>
    public int HeadCount => Heads.Length;

    /// <summary>In how many classes the electors of one body vote.</summary>
    public int Classes => 2 * (Heads.Length + 1);

    public int Issues => Scenario.Issues.Length;

    /// <summary>The number of a head; -1 of everybody else.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int HeadNumber(PersonId person) => (uint)person.Index < (uint)People ? HeadOf[person.Index] : -1;

    /// <summary>Whether somebody takes part in the struggle.</summary>
    public bool IsContender(int person) => HeadNumber(new PersonId(person)) is >= 0 and var head && head < Contenders;

    /// <summary>Whether somebody is one of those who may win.</summary>
    public bool MayWin(PersonId person) => HeadNumber(person) is >= 0 and var head && head < Scenario.Cast.Contenders.Length;

    private void LayOutPersons()
    {
        var cast = Scenario.Cast;
        (People, Cadres, Contenders) = (cast.People.Length, cast.Cadres, cast.Contenders.Length + cast.OtherLeaders.Length);
        PeopleByKey = [.. cast.People.OrderBy(p => p.Key).Select(p => p.Id.Index)];
        Heads = [.. cast.Contenders.OrderBy(KeyOf), .. cast.OtherLeaders.OrderBy(KeyOf), .. cast.Founders.OrderBy(KeyOf)];
        HeadOf = new int[People];
        Array.Fill(HeadOf, -1);
        for (var h = 0; h < Heads.Length; h++)
            HeadOf[Heads[h].Index] = h;
        var classes = 2 * (Heads.Length + 1);
        ClassOffset = [.. Organs.Select((_, o) => People + Cadres + (o * classes))];
        Persons = People + Cadres + (Organs.Length * classes);
        PersonKey = new ulong[Persons];
        foreach (var person in cast.People)
            PersonKey[person.Id.Index] = person.Key;
        var cadre = Key.Of("cadre");
        for (var i = 0; i < Cadres; i++)
            PersonKey[People + i] = Key.Mix(cadre, (ulong)i);
        foreach (var organ in Organs)
        {
            for (var k = 0; k < classes; k++)
            {
                var h = k % (Heads.Length + 1);
                var head = h < Heads.Length ? KeyOf(Heads[h]) : 0;
                PersonKey[ClassOffset[organ.Id.Index] + k] = Key.Mix(Key.Mix(organ.Key, head), (ulong)(k / (Heads.Length + 1)));
            }
        }
    }

    private ulong KeyOf(PersonId person) => Scenario[person].Key;
}
