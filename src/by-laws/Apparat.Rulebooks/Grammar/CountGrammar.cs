using static Apparat.Rulebooks.CountSense;
using static Apparat.Rulebooks.NameGrammar;

namespace Apparat.Rulebooks;

/// <summary>
/// The grammar of one head count. An instance reads one.
/// <code>
/// count  = term [ "or" term "whichever is fewer" | bound [ "and" bound ] ]  |  "lesser(" term "," term ")"
/// bound  = [ "but" ] ( "at least" | "at most" ) term
/// term   = [ "at least" ] amount { people | "plus" number | rounding | remark }
/// people = [ "of" ] { "all" | "the" | "other" | "voting" … } [ "members" | "votes" | "seats" … ]
/// </code>
/// </summary>
internal sealed class CountGrammar(WordCursor words, RuleKey key, RowContext context)
{
    private const string Fewer = "lesser|less|fewer|fewest|smaller|smallest|lower|lowest|least";
    private const string More = "greater|greatest|more|larger|largest|higher|highest|bigger";
    private const string Organisations =
        "club|society|association|company|corporation|cooperative|organisation|organization|union|charity|church";
    private const string Abstentions = "abstention|abstainer|abstaining";
    private const string Who = "[and|who|that] [are|is|were|have|must|has|need] [to] [be|being] [actually]";

    // Any other plural after a figure is the document's word for its members, as "parishioners" is.
    private const string NoMembers =
        $"{Abstentions}|proxy|officer|founder|guest|visitor|absentee|dissenter|objector|opponent|objection|object|reject|no|nay|vacancy|candidate"
        + "|signatory|petitioner|quorum|class|branch|region|section|chapter|shareholder|meeting|time|term|hour|day|weekday|week|fortnight|month|year|constitute|form|make|sign|win|pass|carry|agree|yes";

    // The first that fits is taken.
    private static readonly (CountSense Sense, string[] Phrases)[] Remarks =
    [
        (
            AbsentToo,
            [
                "[whether] [they] [are] present|there|voting|attend|vote or not|absent",
                "whether or not [they] [are] present|there|attend|vote",
                "not just|only those|the [one] [who] present|there|voting|attending|attend|vote",
            ]
        ),
        (
            WithProxies,
            [
                "[either] in person or|and [represented] [by] proxy",
                "or [represented] by proxy",
                "or represented",
                "with|including|counting|incl [.] proxy [vote]",
            ]
        ),
        (
            InPerson,
            [
                "in person [only]",
                "personally|physically",
                "no|without|excluding proxy",
                "not by|counting|including proxy",
                "proxy [do|are] not|don't|dont count|counted|included",
                "proxy excluded",
            ]
        ),
        (WithProxies, ["[and] proxy [do|are] count|counted|included [too]"]),
        (
            WithoutAbstentions,
            [
                $"excluding|ignoring|disregarding|without {Abstentions}",
                $"not|without counting|including {Abstentions}",
                $"{Abstentions} [do|are] not|don't|dont|aren't count|counted|included",
                $"{Abstentions} [are] ignored|excluded|disregarded",
            ]
        ),
        (
            WithAbstentions,
            [
                $"[so|and|with] [an] {Abstentions} [are] count|counted|counting [as] [a] [vote] against|no [vote]",
                $"including|counting {Abstentions} as [vote] against|no",
                $"including|counting|with {Abstentions}",
                $"{Abstentions} [are] included|counted|count",
            ]
        ),
        (
            InFavour,
            [
                "[must|have|has|need] [to] [vote|voting|be] in favour|favor",
                "[must|have|has|need] [to] vote|voting|say yes",
                "[must|have|has|need] [to] agree|approve",
            ]
        ),
        (People, [$"{Who} entitled|eligible to vote", "who may|can vote", $"{Who} in good standing", "with [a] vote", "with voting right"]),
        (
            Voting,
            [
                "[and] [validly|actually] cast",
                "[and] [actually] voting",
                "who|that|and [are|actually] vote|voted|voting",
                "for and|or against",
            ]
        ),
        (
            Present,
            [
                $"{Who} present|attending|attend|represented|there|come|came",
                $"{Who} in attendance",
                $"{Who} in the room",
                $"{Who} turn|turned|show up",
            ]
        ),
        (All, ["[then|currently] in office", "[then|currently] serving|sitting", "on the roll|register|book"]),
        (Seats, ["including|counting|with [any] vacancy", "including|counting|with vacant|empty seat|one"]),
        (FilledSeatsOnly, ["excluding|without vacancy", "not counting|including vacancy"]),
        (
            Others,
            [
                "excluding|without the person|one|member|director|trustee concerned",
                "not counting the person|one|member|director|trustee concerned",
            ]
        ),
        (Signing, [$"{Who} sign|signing|ask|request [a|the] [written] [request|petition|it]", "[by] written request", "in writing"]),
        (AtLeast, ["or more"]),
    ];

    private readonly List<(CountSense Sense, int Place)> _senses = [];

    private bool IsQuorum => key.Id.EndsWith(RuleIds.Quorum, StringComparison.Ordinal);

    private bool CountsABoard => key.Body != BodyIds.Members || !context.HasMembers;

    /// <summary>A majority where no by-laws are at hand; null if the words begin with none.</summary>
    public static LeadingCount? ReadLeading(string text)
    {
        var (words, bare, key) = (new WordCursor(text), new WordCursor(text), new RuleKey(BodyIds.Board, RuleIds.Ordinary));
        if (new CountGrammar(words, key, RowContext.Usual).Read() is not { } phrase)
            return null;
        new CountGrammar(bare, key, RowContext.Usual).Amount();
        var meaning = new CountMeaning(phrase, MeetingRuleKind.Majority);
        words.At = meaning.FirstUnheeded(Others, EitherFigure, InPerson) ?? words.At;
        var whole = meaning.Base ?? (phrase.Says(Absolute) || phrase.Says(People) ? MeetingNumber.Members : null);
        var count = phrase.Count with { Base = whole is { } of ? CountTest.From(phrase.Count, MeetingNumber.Yes, of).Base : null };
        return new(count, phrase.Says(AtLeast), words.Rest, bare.Rest);
    }

    /// <summary>Null if no count stands here.</summary>
    public CountPhrase? Read() =>
        (Attempt(ChoiceInFront) ?? Attempt(TermWithChoice)) is { } count
            ? new(count, _senses.DistinctBy(said => said.Sense).ToDictionary())
            : null;

    private RequiredCount? ChoiceInFront()
    {
        var takesFewer = words.Take($"[whichever] [is] [the] {Fewer}|min of|(");
        if (
            !(takesFewer || words.Take($"[whichever] [is] [the] {More}|max of|("))
            || Term() is not { } first
            || !words.Take(", [or]", "or|and")
        )
            return null;
        var both = Join(first, Term(), takesFewer);
        words.Take(")");
        return WithRemarks(both);
    }

    private RequiredCount? TermWithChoice() =>
        Term() is { } first ? Attempt(() => Either(first)) ?? Attempt(() => Bounded(first)) ?? first : null;

    private RequiredCount? Either(RequiredCount first)
    {
        var start = words.At;
        if (!words.Take("[)] [,] or") || Term() is not { } second)
            return null;
        var takesFewer = TakeWhichever(Fewer);
        if (!takesFewer && !TakeWhichever(More))
            _senses.Add((EitherFigure, start));
        return WithRemarks(Join(first, second, takesFewer));
    }

    private bool TakeWhichever(string which) =>
        words.Take(
            $"[,|(|-] whichever|if [that|number] [is|shall] [be] [the] {which} [number] [)]",
            $"[,|(|-] which ever is [the] {which} [)]"
        );

    private RequiredCount? Bounded(RequiredCount first)
    {
        words.Take("[,|(] [but|with|subject] [to]");
        return Bound(first) is { } bounded ? Attempt(() => WithOppositeBound(bounded)) ?? bounded : null;
    }

    private RequiredCount? WithOppositeBound(RequiredCount bounded)
    {
        words.Take("[,] [and|but|with]");
        if (Bound(bounded.WithoutChoice()) is not { } other || other.TakesFewer == bounded.TakesFewer)
            return null;
        var (floor, cap) = bounded.TakesFewer ? (other, bounded) : (bounded, other);
        return floor.OrNumber <= cap.OrNumber ? cap with { Floor = floor.OrNumber } : null;
    }

    private RequiredCount? Bound(RequiredCount first)
    {
        var isCap = words.TakeAtMost();
        var both = isCap || words.TakeAtLeast() || words.Take("never less|fewer than") ? Join(first, Term(), isCap) : null;
        return words.Sees(RuleGrammar.Against) ? null : both;
    }

    private RequiredCount? Join(RequiredCount one, RequiredCount? other, bool takesFewer)
    {
        // Both figures must count the same thing: not heads and weights, and not ayes and those who came.
        var isMixed = IsQuorum ? Says(Votes) && Says(People) : Says(Turnout);
        if (other is null || one.Amount.IsShare == other.Amount.IsShare || isMixed || IsAtOtherNoun())
            return null;
        var (share, number) = one.Amount.IsShare ? (one, other) : (other, one);
        return share with { OrNumber = number.Amount.Number, TakesFewer = takesFewer };
    }

    private RequiredCount? Term()
    {
        var start = words.At;
        if (Amount() is not { } count)
            return null;
        if (count.Amount.IsShare && !words.Sees("votes"))
            Take(MayBeNarrower, "[affirmative] vote|consent|agreement|approval|decision");
        var whole = WithRemarks(count, mayNamePeople: !Attempt(TakePeople));
        if (!count.Amount.IsShare && (Says(Present, start) || Says(Voting, start)) && !Says(InFavour, start))
            _senses.Add((Turnout, start));
        return whole;
    }

    private RequiredCount? Amount()
    {
        var start = words.At;
        if (words.TakeAtLeast())
            _senses.Add((AtLeast, start));
        if (words.Take("[a|an] [simple|bare|plain|ordinary|straight] majority", "simple") || Take(Absolute, "[an] absolute [majority]"))
            return new(words.Try(ShareOfMajority) ?? Quantity.Majority);
        if (Take(Voting, "more [vote] for|yes [vote] than against|no [vote]", "more [vote] in favour|favor than against"))
            return new(Quantity.Majority);
        if (Take(Unanimous, "[a] unanimous|unanimously|unanimity"))
            return new(new(1, 1));
        if (words.Sees("every year|month"))
            return null;
        if (Take(All, "all|every") || words.Take("everyone|everybody"))
            return new(new(1, 1)) { Plus = -words.Try(() => words.Take("but|except|save|bar") ? words.TakeNumber() : null) ?? 0 };
        var plus = words.Try(() => words.TakeNumber() is { } number && words.Take("[member|vote] more than") ? number : (int?)null);
        var isAbove = plus is null && words.Take("more|greater [vote|member] than", "over|above|exceeding|>", "in excess of");
        if ((words.TakeShare() ?? words.Try(() => words.Take("a|an") ? words.TakeShare() : null)) is { } share)
        {
            var isMajority = words.Take("[super] majority|supermajority") && share == new Quantity(1, 2) && !words.Sees("plus");
            return isAbove && share.OutOf == 1 ? null : new(share with { MoreThan = isAbove || isMajority }) { Plus = plus ?? 0 };
        }
        words.Take("any");
        if (Peek(() => words.TakeLength() is not null))
            return null;
        return plus is null && words.TakeNumber() is > 0 and var heads ? new(new(isAbove ? heads + 1 : heads)) : null;
    }

    // In "a majority of two thirds" the share decides. In "a majority (51%)" the word does.
    private Quantity? ShareOfMajority()
    {
        if (words.Take("( 51 % )", "( 50 % plus 1|one )", "( more|over [than] half|50 [%] )"))
            return Quantity.Majority;
        if (!words.Take("[vote] of"))
            return null;
        words.TakeAtLeast();
        return words.TakeShare() is { } share && 2 * share.Number > share.OutOf ? share : null;
    }

    private RequiredCount? WithRemarks(RequiredCount? count, bool mayNamePeople = false)
    {
        while (count is not null && Attempt(Next) is { } longer)
            count = longer;
        return count;

        RequiredCount? Next()
        {
            words.Take("[)] [,|(|-|;]");
            if (mayNamePeople && words.Sees("of") && Attempt(TakePeople))
            {
                mayNamePeople = false;
                return count;
            }
            return words.Try(() => Adjust(count)) ?? (TakeRemark() ? count : null);
        }
    }

    private RequiredCount? Adjust(RequiredCount count)
    {
        const string ToAWhole = "to [the|a] [nearest|next] [whole] [number|person|member|vote]";
        if (!count.Amount.IsShare)
            return null;
        var sign =
            words.Take("plus") ? 1
            : words.Take("less|minus") ? -1
            : 0;
        if (sign != 0)
        {
            var number = words.TakeShare() is null ? words.TakeNumber() : null;
            words.Take("member|vote|person|more|majority");
            return count is { Plus: 0, OrNumber: null } && !IsAtOtherNoun() && number is { } more
                ? count with
                {
                    Plus = sign * more,
                }
                : null;
        }
        if (count.RoundsDown || count.RoundsToNearest || !(words.Take("[fraction] rounded|rounding|round") || words.Sees("to the nearest")))
            return null;
        return words.Take($"up|upward {ToAWhole}", "up|upward") ? count
            : count.Amount.MoreThan ? null
            : words.Take($"down|downward {ToAWhole}", "down|downward") ? count with { RoundsDown = true }
            : words.Take("[to] [the] nearest [whole] [number|person|member|vote]") ? count with { RoundsToNearest = true }
            : null;
    }

    private bool TakeRemark()
    {
        // In "unless 20 vote against", the verb is not part of the count.
        if (words.Sees(RuleGrammar.Against, "or more than"))
            return false;
        if (Array.Exists(Remarks, remark => Take(remark.Sense, remark.Phrases)))
            return true;
        if (Attempt(() => Take(AtMeeting, "at|in|for") && words.TakeMeeting(key)))
            return true;
        if (Says(Voting) && Attempt(() => words.Take("by") && TakePeople()))
            return true;
        return (IsQuorum && words.Take("[shall|to] constitute|form|make|is|are|be|for|toward [a|the] quorum|quorate"))
            || words.Take("[is|are] needed|required|enough")
            || words.Try(() => words.Take("minimum") && words.Rest.Length == 0)
            || words.Try(TakePurpose);
    }

    // "To remove a director" only repeats what the row is for.
    private bool TakePurpose()
    {
        if (
            !words.Take("to|for [a|an|the]")
            || !(words.TakeName(key.Id) || words.Take("pass|carry|win|motion") || RuleNames.Take(words) == key.Id)
        )
            return false;
        words.Take($"[a|the|these] rule|bylaw|constitution|motion|member|{BoardWords}|{Organisations} [member]", "[the|these] by law");
        return true;
    }

    private bool TakePeople()
    {
        var hasOf = words.Take("of|among|amongst");
        var start = words.At;
        if (hasOf && (Take(Unstated, "unstated") || Take(Voting, "cast") || Take(Present, "present [member]")))
            return true;
        if (hasOf && words.Next == "votes")
            _senses.Add((context.IsReply ? All : MayBeNarrower, start));
        while (TakeAttribute()) { }
        var isNamed = TakeNoun() || words.Take("them|us") || Take(Those, "those|everyone|everybody|whoever") || Says(All) || Says(Others);
        if (!isNamed || words.At == start)
            return false;
        var hasOwner = words.Try(() =>
            words.Take("of|on|in [the|our|this]") && (TakeOwnName() || TakeOrganisation() || words.Take("member"))
        );
        // "The votes of the members" may be all that they have, or those that they cast.
        if (hasOwner && Says(Votes, start) && !IsQuorum)
            _senses.AddRange([(People, start), (MayBeNarrower, start)]);
        return true;
    }

    private bool TakeAttribute() =>
        words.Take("the|our|its", "number of", "[fully] paid [up]", "financial|current|full")
        || Take(All, "all|entire|whole|total|serving|sitting [of]")
        || Take(Others, "other|remaining")
        || Take(People, "eligible")
        || Take(Voting, "valid")
        || Take(InFavour, "affirmative|yes")
        || words.Try(() => words.Take("those|voting") && !words.Sees("vote") && Peek(TakeNoun))
        || words.Try(() => words.Take("those") && words.Sees("votes|eligible"));

    private bool TakeNoun()
    {
        if (Take(Seats, $"[{(CountsABoard ? BoardWords : "member")}] seat") || Take(Signing, "[member] signature"))
            return true;
        if (Take(Votes, "[member] votes|ballot", "vote"))
            return true;
        var start = words.At;
        if (Take(Votes, "share", "voting right|power|interest"))
        {
            _senses.Add((All, start));
            return true;
        }
        if (Take(Present, "attendee") || Take(MayBeNarrower, "voter"))
            return true;
        _ = TakeOwnName() || (key.Body == BodyIds.Members && words.Take(Organisations, "unit|lot"));
        if (
            !words.Take(
                key.Body == BodyIds.Board ? "member|membership|people|person" : "member|membership|people|person|owner|shareholder|delegate"
            )
            && words.At == start
            && IsAtOtherWordForMembers()
        )
            words.At++;
        if (words.At > start)
            _senses.Add((People, start));
        return words.At > start;
    }

    private bool IsAtOtherNoun() => words.Sees(NoMembers, BoardWords) && !words.Sees(RuleGrammar.Against);

    private bool IsAtOtherWordForMembers() =>
        Inflection.Singular(words.Next) != words.Next
        && NumberWords.Denominator(words.Next) == 0
        && !words.Sees(NoMembers, BoardWords)
        && !Peek(() => words.TakeKnownBody(context) is not null);

    private bool TakeOwnName() =>
        words.Try(() => words.TakeKnownBody(context)?.Id == key.Body)
        || (CountsABoard && !IsAtOtherBody() && words.Take("board of director|trustee", $"[management|executive] {BoardWords}"));

    private bool IsAtOtherBody() => context.HasMembers && Peek(() => words.TakeKnownBody(context) is not null);

    // A board counts its own members, and not those of the club.
    private bool TakeOrganisation()
    {
        var title = context.Title.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return key.Body == BodyIds.Members
            && !IsAtOtherBody()
            && (
                Enumerable.Range(0, Math.Min(title.Length, 8)).Any(skipped => words.TakeName(string.Join(' ', title[skipped..])))
                || words.Take(Organisations, "co op|operative")
            );
    }

    private bool Says(CountSense sense, int from = 0) => _senses.Exists(said => said.Sense == sense && said.Place >= from);

    private bool Take(CountSense sense, params ReadOnlySpan<string> phrases)
    {
        var start = words.At;
        if (!words.Take(phrases))
            return false;
        _senses.Add((sense, start));
        return true;
    }

    // What fails leaves neither the place nor the senses changed.
    private T Attempt<T>(Func<T> read)
    {
        var value = words.Try(read);
        _senses.RemoveAll(said => said.Place >= words.At);
        return value;
    }

    private bool Peek(Func<bool> take)
    {
        var isThere = false;
        Attempt(() =>
        {
            isThere = take();
            return false;
        });
        return isThere;
    }
}
