using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace Apparat.History;

/// <summary>
/// Cards as one page that needs nothing else: switches over a table that the page carries, two cards compared, the essay plan
/// and a lesson. Without scripting every number is still there as a table. With <c>#plan</c> or <c>#lesson</c> in its address it prints that sheet alone.
/// </summary>
internal static class CardPage
{
    /// <summary>The same with all that the record gives for the lesson.</summary>
    internal static string Of(
        CardTable table,
        ImmutableArray<string> colophon,
        LessonMaterial lesson,
        ImmutableDictionary<string, string>? provisions
    ) => new Writer(new CardResultsWording(table, provisions ?? []), lesson).Page(colophon);

    private sealed class Writer(CardResultsWording t, LessonMaterial lesson)
    {
        private readonly StringBuilder _page = new();
        private int _tables;

        private CardTable Table => t.Table;

        public string Page(ImmutableArray<string> colophon)
        {
            Add(
                HtmlFragments.Opening(
                    Table.Scenario.Question!.Text,
                    Table.Judgement.Take(1).Concat(t.Lead()),
                    "page.css",
                    "cards.css",
                    "sheets.css"
                )
            );
            Deck();
            if (Table.ModelLimits is { } limits)
                Add($"<p>{E(limits)}</p>\n");
            // The verdict's reasons follow the switches, so that those stay on the first screen.
            if (Table.Judgement is [_, _, ..])
                Add($"<p>{E(string.Join(' ', Table.Judgement[1..]))}</p>\n");
            Add("<nav aria-label=\"Contents\"><ol>\n");
            foreach (var (id, name) in Contents())
                Add($"<li><a href=\"#{id}\">{E(name)}</a></li>\n");
            Add("</ol></nav>\n");
            Each();
            Pairs();
            Sheets("plan", "the essay plan", [EssayPlan.Of(Table.Scenario, Table.Judgement)]);
            Sheets("lesson", "the lesson", new LessonHandouts(Table.Scenario, Table.Judgement, lesson, on => Table[on]?[0]).Both);
            Facts();
            Doubts();
            OfComparisons();
            Add($"{HtmlFragments.Footer(colophon)}<script>\n{EmbeddedText.Of(typeof(CardPage), "cards.js")}</script>\n</body>\n</html>\n");
            return _page.ToString();
        }

        private IEnumerable<(string Id, string Name)> Contents() =>
            [
                ("each", "Card by card and rival by rival"),
                ("pairs", "Two cards compared"),
                ("plan", "The essay plan"),
                ("lesson", LessonHandouts.Title),
                ("facts", "The facts with their sources"),
                ("doubts", "Doubts"),
                .. Table.Passports.IsEmpty ? Array.Empty<(string, string)>() : [("passports", "What exactly was compared")],
            ];

        private void Deck()
        {
            Add(
                $"<section id=\"cards\" class=\"deck\">\n<h2>Switch the cards</h2>\n<div class=\"switches\" role=\"group\" aria-label=\"Cards: a tick means switched on\">\n"
            );
            for (var i = 0; i < t.Cards.Length; i++)
                Add(
                    $"<label><input type=\"checkbox\" checked autocomplete=\"off\" data-card=\"{N(i)}\" value=\"{E(t.Cards[i].Name)}\"/><span>{E(t.Cards[i].Name)}</span></label>\n"
                );
            Add(
                "</div>\n<p class=\"buttons\"><button type=\"button\" data-all=\"1\">All on</button> <button type=\"button\" data-all=\"\">All off</button></p>\n<noscript><p>Scripting is off, so the switches do nothing. The table below has every setting.</p></noscript>\n"
            );
            var all = Table[Table.AllOn];
            Add(
                "<div class=\"counts\" role=\"status\" aria-live=\"polite\">\n<p class=\"setting\">All cards are on. How often it happens (% of runs):</p>\n"
            );
            for (var s = 0; s < Table.Statements.Length; s++)
            {
                var e = all?[s];
                Add(
                    $"<div class=\"count\" data-statement=\"{N(s)}\"><p class=\"what\">{E(What(s))}</p><p class=\"n\">{(e is null ? "" : Number(e))}</p>"
                );
                Add(
                    $"<div class=\"bar\" aria-hidden=\"true\"><span class=\"fill\" style=\"width:{P(e?.Value ?? 0)}%\"></span><span class=\"range\" style=\"left:{P(e?.Low ?? 0)}%;width:{P((e?.High ?? 0) - (e?.Low ?? 0))}%\"></span><span class=\"was\" style=\"left:{P(e?.Value ?? 0)}%\"></span></div></div>\n"
                );
            }
            Add(
                $"</div>\n<p class=\"how\">{E($"{t.HowToRead} {t.StartOutside}".TrimEnd())} The thin upright mark shows the result with all cards on.</p>\n"
            );
            Settings();
            Add("</section>\n");
        }

        private string What(int statement)
        {
            if (statement == 0)
                return $"{t.Happens}, {t.LastDay}";
            var stage = Table.Stages[statement - 1];
            var people = Writing.List(stage.People);
            return $"{t.Holder} defeats {(stage.Name == people ? people : $"{stage.Name} ({people})")}";
        }

        // The switches read these rows, and so do people without scripting.
        private void Settings()
        {
            Add(
                $"<details class=\"numbers\"><summary>Every setting as a table ({N(Table.Settings.Length)} rows)</summary>\n<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"Every setting\">\n<table id=\"settings\">\n<thead><tr><th scope=\"col\">cards</th>"
            );
            for (var s = 0; s < Table.Statements.Length; s++)
                Add($"<th scope=\"col\" class=\"n\">{E(s == 0 ? "all rivals at once" : Table.Stages[s - 1].Name)}</th>");
            Add("</tr></thead>\n<tbody>\n");
            foreach (
                var setting in Table
                    .Settings.OrderByDescending(x => System.Numerics.BitOperations.PopCount((uint)x.On))
                    .ThenByDescending(x => x.On)
            )
            {
                Add($"<tr data-on=\"{Bits(setting.On)}\"><th scope=\"row\">{E(Said(setting.On))}</th>");
                for (var s = 0; s < Table.Statements.Length; s++)
                {
                    var e = setting[s];
                    Add($"<td class=\"n\" data-v=\"{P(e.Value)}\" data-l=\"{P(e.Low)}\" data-h=\"{P(e.High)}\">{Number(e)}</td>");
                }
                Add("</tr>\n");
            }
            Add("</tbody>\n</table>\n</div>\n</details>\n");
        }

        private string Said(int on)
        {
            var (ons, offs) = (Names(on), Names(Table.AllOn & ~on));
            return offs.Count == 0 ? "all on"
                : ons.Count == 0 ? "all off"
                : ons.Count <= offs.Count ? $"only {Writing.List(ons)}"
                : $"without {Writing.List(offs)}";
        }

        private List<string> Names(int on) => [.. t.Cards.Where((_, i) => (on & (1 << i)) != 0).Select(c => c.Name)];

        private string Bits(int on) => string.Concat(Enumerable.Range(0, t.Cards.Length).Select(i => (on & (1 << i)) != 0 ? '1' : '0'));

        private void Each()
        {
            Add("<section id=\"each\">\n<h2>Card by card and rival by rival</h2>\n");
            if (Table.LateHeadline is { } late)
                Add(
                    $"<p>{E($"The first columns show what each card did from {Figures.Day(Table.Scenario.Calendar.From)} on. The last shows what it still added after {Figures.Day(Table.Scenario.Question!.Branch!.Value)}, with everyone in the seat they really had by then. With all cards, it then happens {Figures.InHundred(late)}.")}</p>\n"
                );
            Put(CardReport.EachCard(t));
            if (!Table.Stages.IsEmpty)
            {
                Put(CardReport.ByStageTable(t));
                Put(CardReport.StageTable(t));
            }
            Add("</section>\n");
        }

        private void Pairs()
        {
            Add(
                "<section id=\"pairs\">\n<h2>Two cards compared</h2>\n<p>Which mattered more? Both are tested with the same random draws.</p>\n"
            );
            Add("<p class=\"choose\"><label>This card <select id=\"first\">");
            Options(0);
            Add("</select></label> <label>or this one <select id=\"second\">");
            Options(1);
            Add($"</select></label></p>\n<details id=\"all-pairs\"><summary>All {N(Table.Pairs.Length)} comparisons</summary>\n");
            foreach (var pair in Table.Pairs)
            {
                Add(
                    $"<div class=\"pair\" data-pair=\"{N(pair.First)} {N(pair.Second)}\">\n<h3>{E($"{t.Cards[pair.First].Name}, or {t.Cards[pair.Second].Name}?")}</h3>\n"
                );
                foreach (var sentence in t.Compare(pair))
                    Add($"<p>{E(sentence)}</p>\n");
                Add("</div>\n");
            }
            Add("</details>\n</section>\n");

            void Options(int chosen)
            {
                for (var i = 0; i < t.Cards.Length; i++)
                    Add($"<option value=\"{N(i)}\"{(i == chosen ? " selected" : "")}>{E(t.Cards[i].Name)}</option>");
            }
        }

        private void Sheets(string id, string name, ImmutableArray<Handout> sheets) =>
            Add(
                $"<section id=\"{id}\">\n{string.Concat(sheets.Select(HandoutHtml.Of))}<p class=\"buttons\"><a class=\"button\" href=\"#{id}\" data-print>Print only {name}</a></p>\n</section>\n"
            );

        private void Facts()
        {
            Add("<section id=\"facts\">\n<h2>The facts with their sources</h2>\n");
            Put(
                new Table(
                    "Evidence and counter-evidence from the record. Confidence is high if a source says so or everyone agrees, medium for a single consistent recollection, and low if it is disputed or reconstructed.",
                    [new("card"), new("when"), new("fact"), new("speaks"), new("source"), new("confidence")],
                    [
                        .. t.Cards.SelectMany(c =>
                            c.Evidence.Select(f => Row(c, f, "for")).Concat(c.Counter.Select(f => Row(c, f, "against")))
                        ),
                    ]
                )
            );
            Add("</section>\n");

            ImmutableArray<Cell> Row(Card card, CardFact fact, string speaks) =>
                Cell.Row(
                    card.Name,
                    ClaimPhrases.When(fact.When),
                    fact.Text,
                    speaks,
                    new FactCitationWording(Table.Scenario, inFull: true).SourcesOf(fact),
                    fact.Confidence
                );
        }

        private void Doubts()
        {
            var doubts = CardReport.Doubts(t);
            Add($"<section id=\"{doubts.Id}\">\n<h2>{E(doubts.Heading)}</h2>\n");
            foreach (var callout in doubts.Blocks.OfType<Callout>())
            {
                var name = callout.Kind switch
                {
                    CalloutKind.Scope => "Outside the question",
                    CalloutKind.Prior => "What the model simulates",
                    _ => "Caution",
                };
                Add(HtmlFragments.Aside(callout, name));
            }
            Add("</section>\n");
        }

        private void OfComparisons()
        {
            if (Table.Passports.IsEmpty)
                return;
            var section = Passports.Section([.. Table.PassportsOfCards]).WithClauses(t.Provisions);
            Add($"<section id=\"{section.Id}\">\n<h2>{E(section.Heading)}</h2>\n");
            foreach (var block in section.Blocks)
                Put(block);
            Add(
                $"<p>{E("To compare two cards, Apparat removes one in the first version and the other in the second. All other cards are on in both, or off in both. Each setting of the switches removes all cards that are off.")}</p>\n</section>\n"
            );
        }

        private void Put(ReportBlock block) => Add(Render(block));

        private string Render(ReportBlock block) =>
            block switch
            {
                Paragraph p => $"<p>{E(p.Text)}</p>\n",
                Folded f => $"<details><summary>{E(f.Summary)}</summary>\n{string.Concat(f.Blocks.Select(Render))}</details>\n",
                Table table => HtmlFragments.Table(table, ++_tables, "", (cell, column) =>
                    column.IsNumber && cell.Value is { } e ? Number(e) : E(cell.Text)
                ),
                Items or Callout or Chart => throw new UnreachableException($"The page of cards has no {block.GetType().Name}."),
            };

        private void Add(string html) => _page.Append(html);
    }

    // An interval is quieter than its number.
    private static string Number(Estimate e)
    {
        var (value, interval) = Figures.HundredthsApart(e);
        return interval is null ? E(value) : $"{E(value)} <i>({E(interval)})</i>";
    }

    private static string P(double value) => (100 * value).ToString("0.##", CultureInfo.InvariantCulture);

    private static string N(int value) => value.ToString(CultureInfo.InvariantCulture);

    private static string E(string text) => HtmlFragments.Text(text);
}
