using Apparat.ByLaws.Links;
using Apparat.ByLaws.Questions.Text;
using Apparat.Reviewing.Asking;

namespace Apparat.Reviewing.Meetings;

/// <summary>Finds the sentences on a conference of delegates. The other readers take them for sentences on a meeting of the members.</summary>
internal sealed class ConferenceReader(NamedBody conference)
{
    private static readonly string[] KindsOfMeeting = ParsedText.Of("general annual special").Stems;
    private static readonly string Meeting = ParsedText.Of("meeting").Stems[0];
    private static readonly string Delegate = ParsedText.Of("delegates").Stems[0];

    private readonly string _noun = ParsedText.Of(conference.Head).Stems[^1];

    // "The Conference" and "a special Delegate Conference", but not "by telephone conference".
    private readonly string[] _beforeNoun = ParsedText
        .Of($"the a an each every any at of annual ordinary special extraordinary {conference.Shown}")
        .Stems;

    public ConferenceRow Read(RuleIndex rules, string id)
    {
        // "At least 42 days' notice must be given" is about the body of the sentence before it.
        var own = Array.FindAll(
            rules.All,
            one => one.Before.Prepend(one).FirstOrDefault(NamesWhoMeets) is { } naming && IsOwn(naming, one)
        );
        return new(id, conference.Shown)
        {
            Sources = [.. own.Select(sentence => sentence.Excerpt)],
            OnMembers = [.. own.Where(NamesMembers).Select(sentence => sentence.Excerpt)],
        };
    }

    private static bool IsOnBallot(RuleSentence sentence) =>
        sentence.Subjects.Contains(Subject.Referendum)
        || (sentence.Stems.Contains("ballot") && sentence.Stems.Intersect(["postal", "mail"]).Any());

    private static bool TakesShareOfDelegates(RuleSentence sentence) =>
        sentence
            .Stems.Index()
            .Any(word =>
                word.Item == "of"
                && sentence.Stems.Skip(word.Index + 1).SkipWhile(stem => stem is "all" or "the").FirstOrDefault() == Delegate
            );

    // "The annual meeting of the Conference" is its own.
    private bool IsOnGeneralMeeting(RuleSentence sentence)
    {
        var stems = sentence.Stems;
        return stems.Intersect(["agm", "egm", "sgm"]).Any()
            || Enumerable
                .Range(1, Math.Max(0, stems.Length - 1))
                .Any(at => stems[at] == Meeting && KindsOfMeeting.Contains(stems[at - 1]) && !IsOfIt(stems, at));
    }

    private bool IsOfIt(string[] stems, int at) =>
        stems[at..] is [_, "of", "the", ..] && (IsNameAt(stems, at + 3) || IsNameAt(stems, at + 4));

    // Members may call a conference and be told of it. Any other sentence that names them may give the decision to them.
    private bool IsOwn(RuleSentence naming, RuleSentence sentence) =>
        NamesIt(naming)
        && !IsOnGeneralMeeting(naming)
        && !IsOnBallot(sentence)
        && (!NamesMembers(naming) || (naming == sentence && IsOnlyOnCalling(sentence)));

    private static bool IsOnlyOnCalling(RuleSentence sentence) =>
        sentence.Subjects.Overlaps([Subject.Request, Subject.Call, Subject.Notice])
        && !sentence.Subjects.Overlaps([Subject.Quorum, .. DecisionSubjects.Grave]);

    private bool NamesWhoMeets(RuleSentence sentence) =>
        NamesIt(sentence) || IsOnGeneralMeeting(sentence) || NamedPartyReader.In(sentence.Stems).Overlaps([BodyIds.Members, BodyIds.Board]);

    private bool NamesIt(RuleSentence sentence) =>
        sentence.Stems.Index().Any(word => IsNameAt(sentence.Stems, word.Index))
        || (sentence.Stems.Contains(Delegate) && sentence.Text.Contains("delegates", StringComparison.OrdinalIgnoreCase));

    private bool IsNameAt(string[] stems, int at) =>
        stems.ElementAtOrDefault(at) == _noun
        && (at == 0 || _beforeNoun.Contains(stems[at - 1]))
        && stems.ElementAtOrDefault(at + 1) != "call";

    // "Its members" and "the members of the Conference" are the delegates.
    private bool NamesMembers(RuleSentence sentence)
    {
        var stems = sentence.Stems;
        string[] others = [.. stems.Where((stem, at) => stem != "member" || !AreItsOwn(at))];
        return NamedPartyReader.In(others).Contains(BodyIds.Members) && !TakesShareOfDelegates(sentence);

        bool AreItsOwn(int at) => stems.ElementAtOrDefault(at - 1) is "its" or "it" || IsOfIt(stems, at);
    }
}
