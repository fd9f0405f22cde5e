namespace Apparat.Reviewing.Asking;

/// <summary>Answers whether somebody may hold office, vote or join, from what the question says that they are, lack or have reached.</summary>
internal static class EligibilityAnswers
{
    // The prefixes of entries in permissions.txt.
    private const string Is = "is-";
    private const string Implies = "implies-";
    private const string ImpliesNot = "implies-not-";

    private static readonly string Member = PermissionPhrase.IsMember.Name;

    public static RuleAnswer? To(Inquiry inquiry, RuleIndex rules)
    {
        if (
            !inquiry.IsMay
            || inquiry.Subjects.Contains(Subject.Proxy)
            || inquiry.Cues.Contains(Cue.HasChanged)
            || MemberRight.In(inquiry) is not { } right
        )
            return null;
        // In "may a learner vote?" the person is described in the question itself.
        string[] named = inquiry.Asking is [_, "the" or "a" or "an", ..]
            ? [.. inquiry.Asking.TakeWhile(stem => !PhraseList.Permissions.Lists(PermissionPhrase.UsesRight, stem))]
            : [];
        HashSet<string> lacks = [.. Traits(inquiry.Lacks), .. Implied(ImpliesNot)];
        HashSet<string> has = [.. Traits([.. inquiry.Has, .. named]).Concat(Implied(Implies)).Except([.. lacks, Member])];
        var byNorms =
            from sentence in rules.Closest(inquiry, 0)
            where right.IsGovernedBy(sentence.Stems) && !sentence.IsOfCommittee
            where right != MemberRight.Vote || (sentence.ForumScore < -0.5) == (inquiry.Forum == Forum.Board)
            from norm in sentence.Norms
            where
                right.IsGovernedBy(norm.Stems) && (right != MemberRight.Office || NamedPartyReader.IsOfOffice(norm.Subject, inquiry.Asking))
            from ruling in QuantityAnswers.On(norm, inquiry).Append(On(norm, has, lacks, inquiry))
            select ruling;
        var kinds = new MemberKindRulings(inquiry, rules);
        var admissions = right == MemberRight.Join ? kinds.Admissions([.. has, .. Traits(inquiry.Story).Except(lacks)]) : [];
        return SentenceRuling.Together([.. kinds.Denials(right, has), .. byNorms, .. admissions]);

        IEnumerable<string> Implied(string prefix) => Entries(inquiry.Stems, prefix).Select(name => Is + name[prefix.Length..]);
    }

    private static SentenceRuling? On(ModalClause norm, HashSet<string> has, HashSet<string> lacks, Inquiry inquiry)
    {
        var (named, demanded) = (Traits(norm.Main), Traits(Demand(norm)));
        var isPlain = norm is { Proviso: [], IsQualified: false };
        if (norm.Force == Force.Waives)
            return lacks.Overlaps(named) ? new(norm.Source, true, "does not ask for that") : null;
        if (isPlain && OffersChoice(norm) && has.Overlaps(demanded))
            return SentenceRuling.Of(norm.Source, true);
        if (lacks.Overlaps(demanded))
            return new(norm.Source, MayHaveOtherWay(norm, inquiry) ? null : false, "sets a condition that is not met");
        return norm.Force switch
        {
            Force.Forbids when AppliesTo(norm, has) => SentenceRuling.Of(
                norm,
                MemberKindRulings.IsWhole(norm.Stems) ? false : null,
                inquiry
            ),
            // A student is not yet "a full-time student".
            Force.Requires when HasKind([.. has.Intersect(demanded)]) && !StatedQuantity.In(norm.Stems).Any() => SentenceRuling.Of(
                norm.Source,
                null
            ),
            Force.Reserves when IsForOtherKind(norm, named, has) => new(norm.Source, isPlain ? false : null, "keeps that for others")
            {
                IsPlain = true,
            },
            _ => null,
        };
    }

    // In "students or alumni" one of them is enough.
    private static bool OffersChoice(ModalClause norm) =>
        norm.Stems.Contains("or") && Entries(Demand(norm), Is).Count(trait => trait != Member) > 1;

    // A condition that is not met settles nothing if it has alternatives or exceptions. There are mostly further ways to join, too.
    private static bool MayHaveOtherWay(ModalClause norm, Inquiry inquiry) =>
        OffersChoice(norm)
        || Demand(norm).Count(stem => stem == "or") > 1
        || norm.IsQualified
        || norm.Proviso is ["except", ..]
        || MemberRight.In(inquiry) == MemberRight.Join;

    private static bool AppliesTo(ModalClause ban, HashSet<string> has) =>
        has.Overlaps(Traits(ban.Subject)) && !ban.Subject.Any(stem => stem is "not" or "vot");

    // "Only full members may vote", asked about an associate.
    private static bool IsForOtherKind(ModalClause norm, HashSet<string> named, HashSet<string> has) =>
        HasKind(has) && !has.Overlaps(named) && (HasKind(named) || norm.Source.Cues.Contains(Cue.FullMembers));

    // The words that say what somebody must be. A right of "members in good standing" is not one of those who have not paid.
    private static string[] Demand(ModalClause norm) =>
        norm.Force switch
        {
            Force.Requires => norm.Predicate,
            Force.States when !norm.Predicate.Contains("not") => norm.Predicate,
            Force.Reserves => norm.Main,
            Force.Forbids when norm.Proviso is ["unles" or "until", ..] => norm.Proviso,
            Force.Allows when Traits(norm.Stems).Contains(PermissionPhrase.IsPaid.Name) && !norm.Stems.Contains("not") => ["paid"],
            _ => [],
        };

    private static bool HasKind(HashSet<string> traits) => traits.Any(trait => PhraseList.Cues.Lists(Cue.Kind, trait));

    public static HashSet<string> Traits(string[] stems) => [.. stems.Where(IsTrait), .. Entries(stems, Is)];

    private static bool IsTrait(string stem) =>
        PassageSearch.IsOfSubject(stem) && !NamedPartyReader.IsOne(stem) && !PhraseList.Cues.Lists(Cue.Ourselves, stem);

    private static IEnumerable<string> Entries(string[] stems, string prefix) =>
        PhraseList.Permissions.NamesIn(stems).Select(entry => entry.Name).Where(name => name.StartsWith(prefix, StringComparison.Ordinal));
}
