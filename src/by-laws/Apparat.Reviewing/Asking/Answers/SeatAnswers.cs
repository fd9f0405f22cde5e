using System.Globalization;
using Apparat.ByLaws.Links;
using Apparat.English;
using Apparat.Rulebooks.Chains;

namespace Apparat.Reviewing.Asking;

/// <summary>Answers how many sit on a further body and for how long, and whether a figure in the question is that one.</summary>
internal sealed class SeatAnswers
{
    private readonly Inquiry _asked;
    private readonly RuleIndex _rules;
    private readonly List<BodyMention> _mentions;
    private readonly Token[] _words;
    private readonly HashSet<SeatPhrase> _says;

    public SeatAnswers(Inquiry asked, RuleIndex rules)
    {
        (_asked, _rules) = (asked, rules);
        _mentions = rules.Scopes.Register.MentionsIn(asked.Tokens).FindAll(one => one.Body != FurtherBody.AnyCommittee);
        _words = [.. asked.Tokens.Where((_, at) => !_mentions.Exists(one => one.Start <= at && at < one.End))];
        _says = _mentions is [] ? [] : PhraseList.Seats.NamesIn(WithoutName(ParsedText.Of(asked.Tokens[0].Source).Stems));
    }

    private bool IsOnTerm => _says.Contains(SeatPhrase.Term) || _words.Has(Token.Length);

    // An office or the board may have a term or a number of seats of its own.
    private bool NamesOthers =>
        _rules
            .Scopes.Register.RolesBeside(_asked.Tokens, _mentions)
            .Any(term => term.Role is not (null or BodyIds.Members or BodyIds.Committee)) && !_says.Contains(SeatPhrase.OthersInPassing);

    /// <summary>Null if it asks something else, or if the body has no such row.</summary>
    public RuleAnswer? Find()
    {
        if (_mentions.Select(one => one.Body.Id).Distinct().ToList() is not [var body] || _says.Contains(SeatPhrase.OtherSubject))
            return null;
        Row? row = IsOnTerm
            ? _says.Contains(SeatPhrase.OtherTime)
                ? null
                : _rules.Book.Find<TermRow>(body)
            : _says.Contains(SeatPhrase.Size)
                ? _rules.Book.Find<SizeRow>(body)
                : null;
        if (row is null)
            return null;
        var verdict =
            NamesOthers || _rules.Book.LimitsOf(row).All.Any() ? null
            : row is TermRow term ? OnTerm(term)
            : OnSize((SizeRow)row);
        var opening =
            verdict is RuleAnswer.Yes or RuleAnswer.No ? $"{Writing.Capital(verdict)}. "
            : verdict is null && _asked.IsYesOrNo ? "Check your case against this rule. "
            : "";
        return new FactAnswers(_asked, _rules).Show([row], opening, verdict) with
        {
            Understood = $"The {(row is TermRow ? "term" : "seats")} of {new LinkWording(_rules.Book).The(body)}.",
        };
    }

    // The name of a "Nominating Committee" says nothing of what is asked.
    private string[] WithoutName(string[] stems)
    {
        var name = ParsedText.Of(_mentions[0].Body.Name).Stems;
        return Array.ConvertAll(
            stems,
            stem => name.Contains(stem) && PassageSearch.IsTelling(stem) && stem != "member" ? "committe" : stem
        );
    }

    private string? OnTerm(TermRow term)
    {
        if (term.Months is not { } months || _says.Contains(SeatPhrase.Fewest) || _says.Contains(SeatPhrase.Most))
            return null;
        var lengths = Array.FindAll(_words, word => word.Symbol == Token.Length);
        if (_asked.IsYesOrNo)
            return
                lengths is [{ Unit: NumberTokenReader.Year or NumberTokenReader.Month } told]
                && !_says.Overlaps([SeatPhrase.Allowed, SeatPhrase.Compared])
                ? RuleAnswer.YesIf(told.Value * (told.Unit == NumberTokenReader.Year ? NoticeLength.MonthsInAYear : 1) == months)
                : null;
        return (lengths, _words.Has("year"), _words.Has("month")) switch
        {
            ([], false, true) => $"{months}",
            ([], true, false) when months % NoticeLength.MonthsInAYear == 0 => $"{months / NoticeLength.MonthsInAYear}",
            _ => null,
        };
    }

    private string? OnSize(SizeRow size)
    {
        if (_says.Contains(SeatPhrase.SomeSeats) || CountsOneKind(size))
            return null;
        var bound =
            _says.Contains(SeatPhrase.Most) ? size.Most
            : _says.Contains(SeatPhrase.Fewest) || (_says.Contains(SeatPhrase.Needed) && size.Most is null) || size.Least == size.Most
                ? size.Least
            : null;
        var numbers = NumbersIn(_asked.Asking);
        if (!_asked.IsYesOrNo)
            return numbers is [] ? bound?.ToString(CultureInfo.InvariantCulture) : null;
        numbers = numbers is [] ? NumbersIn(_asked.Stems) : numbers;
        if (numbers is not [var claimed] || _says.Contains(SeatPhrase.Compared))
            return null;
        if (claimed < size.Least || (claimed > size.Most && !_says.Contains(SeatPhrase.Enough)))
            return RuleAnswer.No;
        // The number may be right, and the people still be the wrong ones.
        if (claimed > size.Most || _says.Contains(SeatPhrase.WhoTheyAre))
            return null;
        return _says.Overlaps([SeatPhrase.Allowed, SeatPhrase.Enough]) && !_says.Overlaps([SeatPhrase.Fewest, SeatPhrase.Most])
                ? RuleAnswer.Yes
            : bound is null ? null
            : RuleAnswer.YesIf(claimed == bound);
    }

    private static List<int> NumbersIn(string[] stems) => [.. stems.Select(StemTokenizer.Number).OfType<int>().Distinct()];

    // "How many students?" may ask for one part, unless the clause has no other.
    private bool CountsOneKind(SizeRow size) =>
        _asked.AskedUnit is { } unit
        && !PhraseList.Seats.Lists(SeatPhrase.Anybody, unit)
        && !_mentions.Exists(one => ParsedText.Of(_asked.Tokens[one.Start].Text).Stems.Contains(unit))
        && !_rules
            .Of(size)
            .Any(sentence =>
                sentence.Stems.SkipWhile(stem => StemTokenizer.Number(stem) != (size.Least ?? size.Most)).Take(5).Contains(unit)
            );
}
