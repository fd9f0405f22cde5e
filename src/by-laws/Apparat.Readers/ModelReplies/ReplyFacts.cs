namespace Apparat.Readers;

/// <summary>Reads the rows of a model's rulebook that are of some <see cref="RowKind"/>: those on a body's seats, and those on a power.</summary>
internal sealed class ReplyFacts(ParsedModelRulebook reading)
{
    /// <summary>Those who decide and agree are read with the bodies.</summary>
    public static IEnumerable<RowKind> KindsOfWays => RowKind.OfDecisions.Where(kind => kind.Name is not ("by" or "needs"));

    /// <summary>The key of a kind of row in a reply.</summary>
    public static string KeyOf(RowKind kind) =>
        kind.Name switch
        {
            "size" => "seats",
            RuleIds.Seats => "filled",
            var name => name,
        };

    public List<Row> OfBodies()
    {
        var rows = reading.Blocks.Where(block => block.Kind == BlockKind.Body).SelectMany(OfBody).ToList();
        return [.. rows.Concat(OnlyNamed(rows)).Select(row => row with { Certainty = Certainty.ReadByModel })];
    }

    public IEnumerable<Row> OfWay(ReplyBlock block, string body, string way) =>
        KindsOfWays.Select(kind => Read(block, new(body, $"{way}-{kind.Name}"), kind)).OfType<Row>();

    // Somebody may decide, agree or fill seats without a block of their own.
    private IEnumerable<Row> OnlyNamed(List<Row> rows)
    {
        var deciding = reading
            .Blocks.SelectMany(block => block.Rows)
            .SelectMany(line => line.Bodies, (line, body) => (Body: body, Sources: line.Sources.Excerpts()));
        var choosing =
            from seats in rows.Select(row => (row as FirstPeriodRow)?.Seats ?? row).OfType<SeatRow>()
            from some in seats.Groups
            from body in new[] { some.By, some.Consent }.OfType<SeatChooser>()
            select (Body: body, Sources: some.Source is { } own ? [own] : seats.Sources);
        return choosing
            .Concat(deciding)
            .Where(one => one.Body.IsBody && one.Body.Id != BodyIds.Automatic && reading.Body(one.Body.Id) is null)
            .DistinctBy(one => one.Body.Id)
            .Select(one => new BodyRow(one.Body.Id, one.Body.Name) { Role = one.Body.Role, Sources = one.Sources });
    }

    private IEnumerable<Row> OfBody(ReplyBlock body) =>
        RowKind
            .OfBodies.Select(kind => Read(body, new(body.Id, kind.Name), kind))
            .Append(FirstPeriod(body))
            .OfType<Row>()
            .Prepend(new BodyRow(body.Id, body.Name) { Role = reading.RoleOf(body.Id), Sources = body.Grounds.Excerpts() });

    private static bool IsOfFirstPeriod(ReplyRow line) =>
        line.Key == "filled" && new WordCursor(line.Case).Sees("until|while|during", "[for] as|so long as");

    private FirstPeriodRow? FirstPeriod(ReplyBlock body)
    {
        var (key, lines) = (new RuleKey(body.Id, RuleIds.Seats), body.Rows.FindAll(IsOfFirstPeriod));
        var earliest = lines.Where(line => line.Case == lines[0].Case).Select(line => line with { Case = "" });
        return Read(body, key, RowKind.Of(key)!, [.. earliest]) is SeatRow seats
            ? new(seats, lines[0].Case) { Sources = seats.Sources }
            : null;
    }

    private Row? Read(ReplyBlock block, RuleKey key, RowKind kind)
    {
        var row = Read(block, key, kind, [.. block[KeyOf(kind)].Where(line => !IsOfFirstPeriod(line))]);
        var exceptions = block["unless"]
            .Where(line => line.Case == KeyOf(kind))
            .Select(line => new RowException(line.Value, line.Sources.Excerpts()));
        return row is SeatRow ? row with { Exceptions = [.. exceptions] } : row;
    }

    // A rulebook has one row for each key, so the lines for single cases stay beside it in words.
    private Row? Read(ReplyBlock block, RuleKey key, RowKind kind, List<ReplyRow> lines)
    {
        var read = lines.Select(line => (Line: line, Row: Read(block, key, kind, line))).Where(one => one.Row is not null).ToList();
        if (read.Count == 0)
            return null;
        if (kind.Name == RuleIds.Seats)
            return read.Count == lines.Count ? Together(read.ConvertAll(one => (SeatRow)one.Row!)) : null;
        var (main, row) =
            kind.Name == "delivery" ? read.MaxBy(one => RowGrammar.SizeOf(one.Row!)) : read.MinBy(one => one.Line.Case.Length > 0);
        var cases = read.Where(one => one.Line.Case.Length > 0 || one.Line.Value != main.Value).Select(one => one.Line.AsNote);
        return row! with { Conditions = [.. row.Conditions, .. cases] };
    }

    private static SeatRow Together(List<SeatRow> rows) =>
        rows[0] with
        {
            Groups = [.. rows.SelectMany(row => row.Groups, (row, group) => group with { Source = row.Sources.FirstOrDefault() })],
            Sources = [.. rows.SelectMany(row => row.Sources).Distinct()],
            Caution = string.Join(' ', rows.Select(row => row.Caution).Where(caution => caution.Length > 0)),
        };

    private Row? Read(ReplyBlock block, RuleKey key, RowKind kind, ReplyRow line)
    {
        var words = kind.Name == RuleIds.Seats && line.Case.Length > 0 ? $"{line.Value} ({line.Case})" : line.Value;
        var read = RowGrammar.Read(key, kind, words, reading.Context);
        // A term may have no length, as in "until the next annual meeting". What a document leaves unsaid about a power has no sentence.
        var row = read.Value
            ?? (
                kind.Name == "term" && !read.Unread.Any(char.IsDigit) ? InWords(read.Beginning ?? new TermRow(key.Body, null), line) : null
            );
        if (row is null || !(line.IsCited || row is WayRow or OutsideRow or ElectorateRow or SeatRow { Groups: [{ By.IsBody: false }] }))
        {
            reading.LeaveOut(block, line, read, $"write it as in {Writing.List(kind.Examples.Take(2), "or")}");
            return null;
        }
        return row with
        {
            Sources = (line.IsCited ? line.Sources : block.Grounds).Excerpts(),
            Certainty = Certainty.ReadByModel,
            Caution = row.Caution.Length > 0 ? row.Caution : Doubt(row, line),
        };
    }

    private static Row InWords(Row term, ReplyRow line) => term with { Conditions = [new(line.Value, line.Sources.Excerpts())] };

    private static string Doubt(Row row, ReplyRow line)
    {
        if (row is SizeRow size)
            return Doubt(BoardSize, new(size.Least == size.Most ? $"{size.Least}" : $"{size.Least}-{size.Most}"), line);
        return row is TermRow { Months: { } months } ? Doubt(BoardTerm, CanonicalAnswer.Of(months), line) : "";
    }

    private static string Doubt(RuleQuestion question, CanonicalAnswer figure, ReplyRow line) =>
        QuotedFigureChecker.Against(question, figure, [.. line.Sources.SelectMany(sentence => sentence.Tokens)]) is []
            ? ""
            : CitedFigureChecker.OtherFigure;
}
