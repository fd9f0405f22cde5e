using System.Globalization;
using System.Text;

namespace Apparat.Training.Chains;

/// <summary>Invented rules as people type them. Only their end is labelled, so the reader of links says which sentences lead there.</summary>
internal static class TypedChains
{
    public const string Table = "invented-chains.tsv";

    private static readonly Sign[] Qualifying =
    [
        Sign.AtWill,
        Sign.ForLife,
        Sign.Standing,
        Sign.Joining,
        Sign.Appeal,
        Sign.Election,
        Sign.NoMembers,
        Sign.Outvoting,
    ];

    public static List<LabelledChain> In(string folder, TextWriter log) =>
        Cores.Map(LabelRow.InTable(Path.Combine(folder, Table)).SelectMany(rows => rows), (row, _) => Label(row.Answer, ends: row.Id), log);

    private static LabelledChain Label(string typed, string ends)
    {
        var bytes = Encoding.UTF8.GetBytes(typed.Replace(" ¶ ", "\n", StringComparison.Ordinal));
        var document = ImportedDocument.Of(DocumentReader.Read(bytes, "rules.txt")).WithBuiltInReading(default);
        var sentences = document.Sources;
        int[] all = [.. Enumerable.Range(0, sentences.Count)];
        var text = LinkReader.Read(sentences, all, board: null, default);
        var names = document.ReadQuestions(null, default).Names with { Board = text.Board.Shown };
        var chain = new Chain(LinkRows.Alone(text, names));
        var questions = ends.Equals($"{chain.Ends}", StringComparison.OrdinalIgnoreCase) ? new ClauseQuestions(chain).Deciding() : [];
        var needed = all.Where(index =>
            !Gist(LinkReader.Read(sentences, all.Except([index]), board: null, default), names).SequenceEqual(Gist(text, names))
        );
        return new(
            sentences,
            document.Reading,
            names,
            questions.Where(one => one.Topic != ClauseTopic.ChooserBy).ToDictionary(one => one.Topic, LabelOf)
        )
        {
            IsFullyLabelled = false,
            Bearing = [.. needed, .. text.Sentences.Where(SpeaksOfPower).Select(sentence => sentence.Index)],
        };

        TopicLabel LabelOf(ClauseQuestion question) =>
            new(
                question.Sources.IsEmpty
                    ?
                    [
                        .. ClauseScores
                            .AnswersOn(question.Topic)
                            .Where(other => other == question.Answer || (question.Topic != ClauseTopic.Chooser && IsHarmless(other))),
                    ]
                    : [question.Answer],
                [.. question.Sources.Select(source => int.Parse(source.Id, CultureInfo.InvariantCulture))],
                question is { Answer: ClauseAnswer.Other or ClauseAnswer.Approved, Holder: { } holder } ? chain.Book.NameOf(holder) : null
            );
    }

    private static bool IsHarmless(ClauseAnswer answer) =>
        answer is not (ClauseAnswer.Approved or ClauseAnswer.Directors or ClauseAnswer.None or ClauseAnswer.Free);

    private static IEnumerable<string> Gist(ResolvedText text, RoleNames names) =>
        LinkRows
            .Alone(text, names)
            .Rows.Where(row => row is not (BodyRow or OutsideRow))
            .Select(row => $"{row.Key} {(row is SeatRow ? FactWording.Of(row) : "")} {row.Certainty}")
            .Append(text.Board.Shown)
            .Order(StringComparer.Ordinal);

    private static bool SpeaksOfPower(LinkSentence sentence) =>
        Qualifying.Any(sentence.Has)
        || sentence.Statements.Exists(one =>
            (one.Act == VerbMeaning.Govern && one.Actors.Any(who => who.Head.Is(WordClass.Body | WordClass.Sitter)))
            || (one.IsPower && one.Patients.Exists(who => who.Body?.IsSomebody ?? who.Sense != Sense.Thing))
        );
}
