using System.Runtime.InteropServices;

namespace Apparat.Model;

/// <summary>Someone's unbroken time in a body.</summary>
/// <param name="Person">Who.</param>
/// <param name="From">The first time step at whose end they sit there; <see cref="Course.Start"/> if they did from the start.</param>
/// <param name="Until">The first time step at whose end they no longer do; <see cref="Course.Never"/> if there is none.</param>
internal readonly record struct TimeInBody(PersonId Person, int From, int Until);

/// <summary>A vote on removing or censuring someone.</summary>
/// <param name="Step">Its time step.</param>
/// <param name="Move">The motion.</param>
/// <param name="Support">The share of the votes cast that were for it.</param>
/// <param name="IsCarried">Whether it was carried.</param>
internal readonly record struct HostileVote(int Step, Move Move, double Support, bool IsCarried);

/// <summary>A course of events, recorded or simulated: who sat where at the end of each time step, and who was voted on.</summary>
/// <param name="scenario">The scenario.</param>
public sealed class Course(Scenario scenario)
{
    /// <summary>The moment before the first time step.</summary>
    public const int Start = -1;

    /// <summary>Later than every time step.</summary>
    public const int Never = int.MaxValue;

    private readonly Dictionary<OrganId, SeatSpellRecorder> _rosters = [];
    private readonly List<HostileVote> _votes = [];

    /// <summary>The scenario.</summary>
    public Scenario Scenario => scenario;

    /// <summary>The values that were taken while a run went on: see <see cref="LiveObservation"/>.</summary>
    public IDictionary<Observation, double> Seen { get; } = new Dictionary<Observation, double>(ReferenceEqualityComparer.Instance);

    /// <summary>What really happened in the bodies that the record covers. It has no votes.</summary>
    public static Course OnRecord(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var (course, calendar) = (new Course(scenario), scenario.Calendar);
        var strangers = new Dictionary<string, PersonId>();
        var covered = scenario.Record.Tenures.Where(t => scenario.Record.Covers.Contains(t.Organ) && t.From <= calendar.Until);
        foreach (var body in covered.GroupBy(t => t.Organ))
        {
            var changes = body.Select(t => (Day: t.From, Person: Identify(t), Comes: true))
                .Concat(body.Where(t => t.Until <= calendar.Until).Select(t => (Day: t.Until!.Value, Person: Identify(t), Comes: false)));
            var holders = new List<PersonId>();
            foreach (var step in changes.GroupBy(c => course.StepOf(c.Day)).OrderBy(g => g.Key))
            {
                holders.AddRange(step.Where(c => c.Comes).Select(c => c.Person));
                foreach (var leaver in step.Where(c => !c.Comes))
                    holders.Remove(leaver.Person);
                course.Note(body.Key, step.Key, CollectionsMarshal.AsSpan(holders));
            }
        }
        return course;

        PersonId Identify(Tenure tenure)
        {
            if (!tenure.Person.IsNone)
                return tenure.Person;
            strangers.TryAdd(tenure.Name, new(scenario.Cast.People.Length + strangers.Count));
            return strangers[tenure.Name];
        }
    }

    /// <summary>A day stands for the end of its time step, and the first day for the start.</summary>
    public int StepOf(DateOnly day) => day <= scenario.Calendar.From ? Start : scenario.Calendar.At(day).Index;

    /// <summary>Who sits in a body on a day.</summary>
    public IEnumerable<PersonId> Members(OrganId body, DateOnly day)
    {
        var step = StepOf(day);
        return Spells(body).Where(s => s.From <= step && step < s.Until).Select(s => s.Person);
    }

    /// <summary>The spells in a body that end after one day and by another.</summary>
    internal IEnumerable<TimeInBody> Departures(OrganId body, DateOnly from, DateOnly to)
    {
        var (after, last) = (StepOf(from), StepOf(to));
        return Spells(body).Where(s => s.Until > after && s.Until <= last);
    }

    /// <summary>The time step in which someone first leaves a body; <see cref="Never"/> if they stay or never enter.</summary>
    public int FirstDeparture(PersonId person, OrganId body) =>
        Spells(body).Where(s => s.Person == person).Select(s => s.Until).FirstOrDefault(Never);

    /// <summary>The votes after one day and by another.</summary>
    internal IEnumerable<HostileVote> Votes(DateOnly from, DateOnly to)
    {
        var (after, last) = (StepOf(from), StepOf(to));
        return _votes.Where(v => v.Step > after && v.Step <= last);
    }

    /// <summary>Those of them that someone moved against a contender. A vote without a mover is not one.</summary>
    internal IEnumerable<HostileVote> Challenges(DateOnly from, DateOnly to) =>
        Votes(from, to).Where(v => !v.Move.Sponsor.IsNone && v.Move.Struck.Any(scenario.Cast.Contenders.Contains));

    /// <summary>Adds a vote.</summary>
    internal void Note(HostileVote vote) => _votes.Add(vote);

    /// <summary>Adds who sits in a body at the end of a time step. Steps must come in order.</summary>
    public void Note(OrganId body, int step, ReadOnlySpan<PersonId> holders)
    {
        if (!_rosters.TryGetValue(body, out var roster))
            _rosters[body] = roster = new();
        roster.Note(step, holders);
    }

    private List<TimeInBody> Spells(OrganId body) => _rosters.TryGetValue(body, out var roster) ? roster.Spells : [];

    private sealed class SeatSpellRecorder
    {
        private readonly Dictionary<PersonId, int> _openSpell = [];
        private readonly HashSet<PersonId> _present = [];

        public List<TimeInBody> Spells { get; } = [];

        public void Note(int step, ReadOnlySpan<PersonId> holders)
        {
            _present.Clear();
            foreach (var person in holders)
            {
                if (!person.IsNone && _present.Add(person) && _openSpell.TryAdd(person, Spells.Count))
                    Spells.Add(new(person, step, Never));
            }
            foreach (var (person, at) in _openSpell)
            {
                if (_present.Contains(person))
                    continue;
                Spells[at] = Spells[at] with { Until = step };
                _openSpell.Remove(person);
            }
        }
    }
}
