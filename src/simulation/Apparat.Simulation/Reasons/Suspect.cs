namespace Apparat.Simulation;

/// <summary>A possible cause, and how to take it out of a run. <paramref name="Remove"/> returns what puts it back.</summary>
internal sealed record Suspect(ChoiceCause Cause, Func<Action> Remove)
{
    /// <summary>Makes a choice again without each suspect. The first motive and the first occasion that change it are its reason.</summary>
    public static Reason Try(List<Suspect> motives, List<Suspect> occasions, Func<bool> isChosen)
    {
        var (motive, occasion) = (motives.Find(one => Decide([one])), occasions.Find(one => Decide([one])));
        var together =
            motive is not null ? []
            : occasion is not null ? Fewest(motives)
            : Fewest([.. motives, .. occasions]);
        return new([.. new[] { motive, occasion }.OfType<Suspect>().Select(one => one.Cause)], [.. together.Select(one => one.Cause)]);

        List<Suspect> Fewest(List<Suspect> all)
        {
            if (all.Count < 2 || !Decide(all))
                return [];
            foreach (var spare in Enumerable.Reverse(all))
            {
                if (all.FindAll(one => one != spare) is var rest && Decide(rest))
                    all = rest;
            }
            return all;
        }

        bool Decide(List<Suspect> suspects)
        {
            var putBack = All(suspects.Select(one => one.Remove));
            var isChanged = !isChosen();
            putBack();
            return isChanged;
        }
    }

    /// <summary>Makes several changes, and returns what undoes them in reverse.</summary>
    public static Action All(params IEnumerable<Func<Action>> changes)
    {
        var undoing = new Stack<Action>(changes.Select(change => change()));
        return () =>
        {
            foreach (var undo in undoing)
                undo();
        };
    }
}
