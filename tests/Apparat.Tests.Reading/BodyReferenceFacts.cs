namespace Apparat.Tests;

/// <summary>Which body a name or a pronoun means, and what the reader of links knows about that body.</summary>
public sealed class BodyReferenceFacts
{
    private const string Runs = "The board runs the club. ";
    private const string Elected = "The members elect the board. ";

    [Theory]
    [InlineData("the council of wardens", "Council of Wardens", "warden council", "warden")]
    [InlineData("the board of the directors", "Board of the Directors", "board", null)]
    [InlineData("a board of nine people", "Board", "board", null)]
    [InlineData("the Chamber of Commerce", "Chamber of Commerce", "commerce chamber", null)]
    [InlineData("the Council of the Realm", "Council of the Realm", "realm council", null)]
    [InlineData("the Chair of the Board", "Chair", "chair", null)]
    [InlineData("the chair of each committee", "Chair of Committee", "committee chair", null)]
    [InlineData("the president of our choir", "President", "president", null)]
    [InlineData("the bishop's council", "Bishop's Council", "bishop council", null)]
    [InlineData("the area stewards' council", "Area Stewards' Council", "area steward council", null)]
    [InlineData("the Audit and Risk Committee", "Audit and Risk Committee", "audit risk committee", null)]
    [InlineData("the NEC", "NEC", "nec", null)]
    [InlineData("the chief executive officer", "Chief Executive", "ceo", null)]
    [InlineData("the sole member of Riverside", "Sole Member", "sole-member", null)]
    [InlineData("the delegates of the congress", "Delegates of the Congress", "congress delegate", null)]
    [InlineData("the delegates of the farmers", "Delegates", "delegate", null)]
    [InlineData("the parent company's directors", "Parent Company's Directors", "company parent director", null)]
    [InlineData("the rowing club's directors", "Directors", "director", null)]
    [InlineData("the city's directors", "Directors", "director", null)]
    [InlineData("the directors of the parent company", "Directors", "director", null)]
    [InlineData("the Governor", "Governor", "governor alone", null)]
    [InlineData("the owner", "Owner", "owner alone", null)]
    [InlineData("the founder", "Founder", "founder", null)]
    [InlineData("the tenant", "Tenant", "tenant", null)]
    public void A_name_keeps_the_words_that_tell_it_from_others(string words, string shown, string key, string? sitters)
    {
        var name = BodyRegister.NameOf(words)!;

        Assert.Equal((shown, key, sitters), (name.Shown(inPlural: false), name.Key, name.Sitters));
    }

    [Theory]
    [InlineData("each steward", true)]
    [InlineData("the chair of each committee", true)]
    [InlineData("a director", true)]
    [InlineData("a local resident", true)]
    [InlineData("a managing director", false)]
    [InlineData("a commissioner", false)]
    [InlineData("a president", false)]
    [InlineData("the director", false)]
    public void A_name_in_the_singular_can_mean_one_of_many(string words, bool isOneOfMany) =>
        Assert.Equal(isOneOfMany, BodyRegister.NameOf(words)!.IsOneOfMany);

    [Theory]
    [InlineData("Ada", "one person, a name")]
    [InlineData("Acme Ltd", "one person, a name, outside")]
    [InlineData("Meridian Group", "a name")]
    [InlineData("Steering Group", "")]
    [InlineData("Harbour Traders", "many, voters")]
    [InlineData("Blue Sails", "many, a name")]
    [InlineData("Stewards", "many")]
    [InlineData("Council", "")]
    [InlineData("The Keeper", "")]
    [InlineData("The president", "one person")]
    [InlineData("The founders", "many, outside")]
    [InlineData("The bishops", "many")]
    [InlineData("The City Parks Commission", "outside")]
    [InlineData("The city councils", "many")]
    [InlineData("The Deputy General Secretary", "one person, lesser")]
    public void Its_name_says_what_kind_of_body_chooses(string name, string kind)
    {
        var body = Read($"{name} shall appoint the board.").Choices.Single().By;

        Assert.Equal(kind, KindOf(body));
    }

    [Theory]
    [InlineData(Runs + "The City appoints three members.", "City > Board")]
    [InlineData(Runs + "Three people appoint the chair.", " > Chair")]
    [InlineData(Runs + "Two stewards appoint the clerk. The mayor appoints three.", "Mayor > Board")]
    [InlineData(Runs + "The club has ninety members. The mayor appoints three.", "Mayor > Board")]
    [InlineData(Runs + "The Council consists of local people. The mayor appoints five.", "Mayor > Council")]
    [InlineData(Runs + "Its officers are elected by the members.", "Members > Officers")]
    [InlineData("The Court elects the chair. Its judges are named by the Duke.", "Duke > Court")]
    [InlineData("The president advises the board. It elects the treasurer.", "Board > Treasurer")]
    [InlineData(Elected + "The chair can expel them.", "Chair > Members")]
    [InlineData("The Abbot appoints the Council. When he dies, the Council elects a successor.", "Council > Abbot")]
    [InlineData("The Wizards elect the board. The chair appoints the members of the Wizards.", "Chair > Wizards")]
    [InlineData("The General Chapter elects the Abbot. He appoints the members of the General Chapter.", "Abbot > General Chapter")]
    [InlineData("The chapter picks the treasurer. The members of the chapter elect the board.", "Members > Board")]
    [InlineData("The chapter picks the treasurer. The board appoints the members of the chapter.", "Board > Members")]
    [InlineData("The board elects the treasurer. The treasurer is an accountant. An accountant picks the clerk.", "Accountant > Clerk")]
    [InlineData("The Panel of Wardens advises the Council of Wardens. The chair appoints the wardens.", "Chair > Council of Wardens")]
    [InlineData(Runs + "The Council of Governors elects the board. The chair appoints the governors.", "Chair > Council of Governors")]
    [InlineData(Runs + "The Senate elects the board. The chair appoints the senators.", "Chair > Senate")]
    [InlineData("The area secretary keeps the roll. The area secretaries elect the board.", "Area Secretaries > Board")]
    [InlineData("The Council (the Hub) elects the chair. The chair appoints the Council (the Hub). The Hub governs.", "Council > ")]
    [InlineData(Runs + "The members elect it. The board consults the Panel. The chair appoints it.", "Chair > Panel")]
    [InlineData(Elected + "The board consults the stewards. The chair appoints them.", "Chair > Stewards")]
    [InlineData(Elected + "The chair may remove two of them.", "Chair > Board")]
    [InlineData("The board answers to the Panel. It elects the board.", "Panel > Board")]
    [InlineData("The board appoints its members.", "Board > Board")]
    [InlineData("The congregation meets yearly. They elect the board.", "Congregation > Board")]
    [InlineData("The two stewards elect the board. The mayor appoints one.", "Mayor > Stewards")]
    [InlineData("The Abbot appoints the Council. He names his successor.", "Abbot > Abbot")]
    [InlineData("The president serves for life. The members elect his successor.", "Members > President")]
    [InlineData("The members elect the president. When the post falls vacant, the board names a successor.", "Board > President")]
    [InlineData(Runs + "The Panel advises the president. The Panel names a successor.", "Panel > President")]
    [InlineData("The board appoints successors.", "Board > Board")]
    public void In_a_few_rules_the_last_one_joins_these_bodies(string rules, string ends) => Assert.Equal(ends, LastEndsOf(Read(rules)));

    [Theory]
    [InlineData("The Board shall consist of nine directors. Boats are washed. Five shall be appointed by the Mayor.", "Mayor > Board")]
    [InlineData("The Board shall consist of nine directors. The Board shall appoint successors.", "Board > Board")]
    [InlineData("The sole member is Northstar Health. The sole member shall elect the Board.", "Northstar Health > Board")]
    public void In_formal_rules_the_last_rule_joins_these_bodies(string rules, string ends) => Assert.Equal(ends, LastEndsOf(Read(rules)));

    [Theory]
    [InlineData("The committee is elected every year.", true)]
    [InlineData("The Wizards run the club.", true)]
    [InlineData("Ada appoints three people.", true)]
    [InlineData("Ada picks three people.", false)]
    [InlineData("The panel is elected every year.", false)]
    [InlineData("The committee meets every year.", false)]
    public void A_text_has_rules_if_somebody_governs_or_is_chosen(string rules, bool hasRules) =>
        Assert.Equal(hasRules, Read(rules).HasRules);

    [Theory]
    [InlineData("The board picks the maintainers. The maintainers elect the board.", "maintainers", true)]
    [InlineData("The maintainers elect the board.", "maintainers", false)]
    [InlineData(Elected + "The board picks the maintainers.", "maintainers", false)]
    [InlineData("The board picks the delegates.", "delegates", false)]
    [InlineData("The board picks the keeper.", "keeper", false)]
    [InlineData("The founder picks the maintainers.", "maintainers", false)]
    public void Some_people_can_be_the_members_under_another_name(string rules, string name, bool areMembers)
    {
        var text = Read(rules);

        Assert.Equal(areMembers, text.AreCalledMembers(text.Find(name)!));
    }

    [Fact]
    public void A_thought_runs_over_two_bearing_sentences_of_one_section()
    {
        SourceSentence[] sentences =
        [
            new(Elected, ["Elections"]),
            new(Elected, ["Board"]),
            new("Boats are washed.", ["Board"]),
            new(Elected, ["Board"]),
        ];
        var text = LinkReader.Read(sentences, [0, 1, 3], board: null, CancellationToken.None);

        Assert.Equal([null, null, 1], text.Sentences.Select(sentence => text.Before(sentence)?.Index));
        Assert.Equal([1, 3], text.WithNext(text.Sentences[1]).Select(sentence => sentence.Index));
    }

    [Theory]
    [InlineData("Council", "Council")]
    [InlineData("Owners", "Owners")]
    [InlineData("General Meeting", null)]
    [InlineData("Senate", "Board")]
    public void A_board_that_is_known_already_is_taken_unless_it_is_the_members(string known, string? board)
    {
        var text = Read("The owners elect the Council. The Council elects the board. The general meeting elects the chair.", board: known);

        Assert.Equal((board, false), (text.HasBoard ? text.Board.Shown : null, text.Board.IsElectorate));
    }

    private static ResolvedText Read(string rules, string? board = null) =>
        new([.. rules.Split(". ").Select((text, index) => new LinkSentence(index, text) { Place = index })], board);

    private static string LastEndsOf(ResolvedText text)
    {
        var last = text.Statements[^1];
        return $"{Listed(last.Actors)} > {Listed(last.Patients.Bodies())}";

        static string Listed(IEnumerable<NamedBody> bodies) => string.Join(", ", bodies.Select(body => body.Shown));
    }

    private static string KindOf(NamedBody body)
    {
        (bool Holds, string Word)[] traits =
        [
            (body.IsMany, "many"),
            (body.IsOnePerson, "one person"),
            (body.IsElectorate, "voters"),
            (body.IsProperName, "a name"),
            (body.HasOutsideName, "outside"),
            (body.IsLesser, "lesser"),
        ];
        return string.Join(", ", traits.Where(trait => trait.Holds).Select(trait => trait.Word));
    }
}
