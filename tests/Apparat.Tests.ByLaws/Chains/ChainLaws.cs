namespace Apparat.Tests;

/// <summary>Random chains are read exactly, and the verdict on any rulebook is that of a plain search.</summary>
public sealed class ChainLaws
{
    private static readonly string[] Syllables = "zor bli vek nam tu ska pol dri fen gu ox wil ly red ing".Split(' ');
    private static readonly string[] Nouns =
    [
        "",
        "",
        "s",
        " Council",
        " Panel",
        " Warden",
        " Secretaries",
        " Circle",
        " Keepers",
        " Assembly",
    ];

    private static readonly (string Plain, string Participle)[] Verbs =
    [
        ("elect", "elected"),
        ("appoint", "appointed"),
        ("choose", "chosen"),
        ("select", "selected"),
        ("pick", "picked"),
        ("name", "named"),
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, SampleCount.Of(800))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_typed_chain_is_read_exactly_and_a_denied_link_is_no_link(int seed)
    {
        var random = new Random(seed);
        var bodies = Enumerable.Range(0, 1 + (seed % 8)).Select(at => InventName(random, at)).ToList();
        var top = Pick(random, ["Members", "Mayor", InventName(random, bodies.Count), bodies[0], Pick(random, [.. bodies])]);
        var links = bodies.Select((body, at) => (From: bodies.ElementAtOrDefault(at + 1) ?? top, To: body)).ToList();
        (string From, string To)[] denied =
        [
            .. new[] { (Pick(random, [.. bodies]), Pick(random, [.. bodies])), ("Members", bodies[0]) }.Except(links),
        ];
        string[] sentences =
        [
            $"The club is governed by the {bodies[0]}",
            .. links.Select(link => Say(random, link, isDenied: false)),
            .. denied.Select(link => Say(random, link, isDenied: true)),
        ];
        random.Shuffle(sentences);
        var text = Pick(
            random,
            [
                string.Join(". ", sentences) + ".",
                string.Join('\n', sentences),
                string.Concat(sentences.Select((one, at) => $"{at + 1}. {one}.\n")),
            ]
        );

        var chain = TypedRules.Open(text).Chain();

        Assert.True(links.ToHashSet().SetEquals(chain.Links.Select(link => (link.From, link.To))), $"{chain.Arrows()} from: {text}");
        Assert.All(chain.Links, link => Assert.All([link.From, link.To], name => Assert.Contains(name, Assert.Single(link.Clauses).Quote)));
        Assert.Equal(WalkBack(links.ToDictionary(link => link.To, link => link.From), bodies[0]), chain.Ends);
    }

    [Fact]
    public void The_verdict_on_random_seats_and_powers_is_that_of_a_plain_search()
    {
        string[] ids = ["board", "head", "panel", "congress", "members", "mayor"];
        var seen = new HashSet<ChainEnd>();
        foreach (var random in Enumerable.Range(0, SampleCount.Of(20_000, few: 1000)).Select(seed => new Random(seed)))
        {
            var seats = ids[..4].ToDictionary(id => id, _ => random.GetItems(ids, random.Next(1, 6)));
            var powers = Enumerable.Range(0, random.Next(8)).Select(_ => Power.Draw(random, ids)).DistinctBy(power => power.Key).ToList();
            Row[] rows =
            [
                new OutsideRow("mayor", IsOutside: true),
                .. seats.Select(body => new SeatRow(
                    body.Key,
                    [.. body.Value.Select(by => new SeatGroup(new(by, by), SeatCountQualifier.Exactly, 1))]
                )),
                .. powers.SelectMany(
                    IEnumerable<Row> (power) => [new PowerRow(power.Key), new FreeRow(power.By, power.Key.Id, power.IsFree)]
                ),
            ];

            var ends = new Chain(new([.. rows.Select(row => row with { Certainty = Certainty.Confirmed })], [])).Ends;

            Assert.Equal(Search(seats, powers), ends);
            seen.Add(ends);
        }

        Assert.Equal([ChainEnd.Circle, ChainEnd.Appointer, ChainEnd.Members, ChainEnd.Shared], seen.Order());
    }

    private static T Pick<T>(Random random, T[] items) => items[random.Next(items.Length)];

    private static string InventName(Random random, int place) =>
        Writing.Capital($"{Syllables[place]}{Pick(random, Syllables)}{Pick(random, ["ar", "on", "et", "ly"])}{Pick(random, Nouns)}");

    private static string Say(Random random, (string From, string To) link, bool isDenied)
    {
        var (plain, participle) = Pick(random, Verbs);
        var (many, be) = (Inflection.IsPlural(link.From), Inflection.IsPlural(link.To) ? "are" : "is");
        string[] active = isDenied
            ? [$"may not {plain}", $"cannot {plain}", $"{(many ? "do" : "does")} not {plain}", $"shall never {plain}"]
            : [many ? plain : $"{plain}s", $"shall {plain}"];
        string[] passive = isDenied ? [$"{be} not", $"{be} never", "shall not be"] : [be, "shall be"];
        return Pick(
            random,
            [
                $"The {link.From} {Pick(random, active)} the {link.To}",
                $"The {link.To} {Pick(random, passive)} {participle} by the {link.From}",
            ]
        );
    }

    private static ChainEnd WalkBack(Dictionary<string, string> chooserOf, string body)
    {
        for (var visited = new HashSet<string>(); visited.Add(body); body = chooserOf[body])
        {
            if (!chooserOf.ContainsKey(body))
                return body switch
                {
                    "Members" => ChainEnd.Members,
                    "Mayor" => ChainEnd.Appointer,
                    _ => ChainEnd.Unknown,
                };
        }

        return ChainEnd.Circle;
    }

    private static ChainEnd Search(Dictionary<string, string[]> seats, List<Power> powers)
    {
        return Reach("mayor").Contains("board") ? ChainEnd.Appointer
            : seats.Keys.Any(body => Reach(body).IsSupersetOf(["board", body])) ? ChainEnd.Circle
            : Reach("members").Contains("board") ? ChainEnd.Members
            : ChainEnd.Shared;

        HashSet<string> Reach(string start)
        {
            var held = new HashSet<string>();
            while (seats.Keys.Append("members").Any(body => Holds([start, .. held], body) && held.Add(body))) { }
            return held;
        }

        bool Holds(HashSet<string> side, string body)
        {
            var own = powers.Where(power => power.On == body).ToLookup(power => power.Decision);
            return body == "members"
                ? Can("admit") && Alone("admit") && Can("expel") && Alone("appeal")
                : 2 * seats[body].Count(side.Contains) > seats[body].Length
                    || (Can("nominate") && Alone("nominate"))
                    || Can("vet")
                    || (Can("remove", body) && Can("vacancy", body));

            bool Can(string decision, string? except = null) =>
                own[decision].Any(power => power.IsFree && power.By != except && side.Contains(power.By));

            bool Alone(string decision) => own[decision].All(power => side.Contains(power.By));
        }
    }

    private sealed record Power(string By, string Decision, string On, bool IsFree)
    {
        public RuleKey Key => new(By, RuleIds.On(Decision, On));

        public static Power Draw(Random random, string[] ids)
        {
            var on = Pick(random, ["board", "panel", "members"]);
            return new(
                Pick(random, ids),
                Pick(random, on == "members" ? ["admit", "expel", "appeal"] : new[] { "nominate", "vet", "remove", "vacancy" }),
                on,
                random.Next(4) > 0
            );
        }
    }
}
