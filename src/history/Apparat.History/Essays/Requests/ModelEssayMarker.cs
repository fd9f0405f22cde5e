namespace Apparat.History;

/// <summary>
/// The marks and steps of a language model. They replace what the built-in reader shows. Where the language model gives no
/// mark, a date or number that differs from the record is still pointed out.
/// </summary>
internal sealed class ModelEssayMarker
{
    private const int WordsOfSentence = 20;

    private readonly EssayRequest _request;
    private readonly EssayReply _reply;
    private readonly ReplyReferences _references;
    private readonly EssayReplyChecker _checks;

    /// <exception cref="ReplyException">The reply is of no use as a whole.</exception>
    public ModelEssayMarker(EssayRequest request, string reply)
    {
        var isReference = reply.Split('\n').ToLookup(ReplyReferences.IsOwnLine);
        (_request, _reply) = (request, new(string.Join('\n', isReference[false])));
        _references = ReplyReferences.Of(request, _reply, isReference[true]) ?? throw ForAnotherEssay();
        _checks = new(request, _references);
        _checks.RequireAnswer(_reply);
    }

    /// <summary>False for a saved reply to an earlier version of the essay, which marks only the sentences that have stayed.</summary>
    public bool IsOfThisVersion => _references.IsSameEssay;

    /// <summary>What is saved: the code of the request, the reply, and what its numbers stand for.</summary>
    public string Text =>
        string.Join('\n', [$"{EssayRequest.Heading}|{_reply.Code ?? _request.Code}", .. _reply.Lines, .. _references.Lines, ""]);

    public static ReplyException ForAnotherEssay() =>
        new($"This reply is for another essay, or for another version of the essay or the record. {EssayReplyChecker.AskAgain}");

    public MarkedEssay Over(MarkedEssay builtIn)
    {
        var (marks, number) = (_reply.Marks.ToLookup(mark => _references.NumberNow(mark.Sentence)), 0);
        return builtIn with
        {
            IsReadByModel = true,
            Paragraphs =
            [
                .. builtIn.Paragraphs.Select(paragraph =>
                    paragraph
                        .Select(own =>
                            _references.SentencesRead.Contains(++number) ? WithMythAnswer(Mark(own, [.. marks[number]]), own) : own
                        )
                        .ToImmutableArray()
                ),
            ],
            NextSteps = [.. _reply.Steps.Where(step => _checks.FaultOf(step) is null).Take(EssayRequest.Steps).Select(Step)],
            Notices = [.. builtIn.Notices, .. NotRead(), .. Replaced(), .. LeftOut()],
        };
    }

    private MarkedSentence Mark(MarkedSentence builtIn, List<ReplyMarkLine> marks)
    {
        // An objection stands in the way of a tick even if it is left out.
        var mayTick = marks.TrueForAll(mark => mark.Verdict == ModelVerdict.Right);
        var sound = marks.Where(mark => _checks.FaultOf(mark) is null && (mayTick || mark.Verdict != ModelVerdict.Right));
        if (sound.GroupBy(mark => mark.Verdict).MinBy(alike => alike.Key) is not { } gravest)
            return Unmarked(builtIn);
        if (gravest.Key == ModelVerdict.Right && !_checks.CoverAllYears(gravest, builtIn.Text))
            return Unmarked(builtIn);
        var words = gravest.Select(mark => _checks.WordsOf(mark)!).Distinct(StringComparer.Ordinal).ToList();
        var quoted = Writing.List(words.Select(some => $"“{some}”"));
        var isWhole = words.Exists(some => QuotedWordsFinder.Count(some) == QuotedWordsFinder.Count(builtIn.Text));
        return gravest.Key switch
        {
            ModelVerdict.Wrong => Cited(SentenceMark.Contradicted, $"Look again at {quoted}."),
            ModelVerdict.Disputed => Cited(SentenceMark.Contested, $"This concerns {quoted}."),
            ModelVerdict.Right => Cited(SentenceMark.Supported, $"The tick covers only {quoted}."),
            _ => new(
                builtIn.Text,
                SentenceMark.Unknown,
                [],
                [$"The model doubts {(isWhole ? "this" : quoted)}, but no row of the record decides it."]
            )
            {
                IsDoubted = true,
            },
        };

        MarkedSentence Cited(SentenceMark verdict, string whichWords) =>
            new(
                builtIn.Text,
                verdict,
                [.. gravest.SelectMany(mark => _checks.RowAt(mark.Row)!.Shown).Distinct()],
                isWhole ? [] : [whichWords]
            );
    }

    private static MarkedSentence WithMythAnswer(MarkedSentence marked, MarkedSentence builtIn) =>
        builtIn.RepeatsMyth ? marked with { ToCompare = builtIn.ToCompare, RepeatsMyth = true } : marked;

    private static MarkedSentence Unmarked(MarkedSentence builtIn) =>
        builtIn.NeedsChecking ? builtIn : new(builtIn.Text, SentenceMark.Unknown, [], []);

    private string Step(ReplyAdviceLine step)
    {
        var advice = $"{EssaySentenceSplitter.Quoted(_references.SentenceAt(step.Sentence)!, WordsOfSentence)}: {step.Advice}";
        if (_checks.RowAt(step.Row) is not { Fact: var fact } row)
            return advice;
        var sources = fact.Grounds.Sources.Select(key => _request.Case.Sources.FirstOrDefault(s => s.Key == key)?.Citation() ?? key);
        return $"{advice} {(row.IsView ? "One view" : "The record says")}: {ClaimPhrases.InASentence(fact)} [{string.Join("; ", sources)}]";
    }

    private IEnumerable<string> NotRead() =>
        _request.Sentences.Length - _references.SentencesRead.Count is > 0 and var count
            ? [$"The essay has changed since the model read it, so the built-in reader read {Writing.Count(count, "sentence")}."]
            : [];

    private IEnumerable<string> Replaced() =>
        _reply.Replaced > 0
            ? [$"The reply starts again, so its last answer replaces {Writing.Count(_reply.Replaced, "earlier mark")}."]
            : [];

    private IEnumerable<string> LeftOut()
    {
        var faults = _reply
            .Marks.Select(_checks.FaultOf)
            .Concat(_reply.Steps.Select(_checks.FaultOf))
            .Concat(Enumerable.Repeat("an unknown form", _reply.Unreadable))
            .OfType<string>()
            .ToList();
        var reasons = faults.CountBy(fault => fault, StringComparer.Ordinal).Select(reason => $"{reason.Key} ({reason.Value})");
        return faults is [] ? [] : [$"Apparat left out {Writing.Count(faults.Count, "line")} of the reply: {string.Join("; ", reasons)}."];
    }
}
