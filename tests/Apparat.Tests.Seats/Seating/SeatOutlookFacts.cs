using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>SeatOutlookCalculator and NextAppointer. A course reads "seats now, date:seats". Today is 15 January 2025.</summary>
public sealed class SeatOutlookFacts
{
    private const string Five = "Ada,Holt,2026|Bo,Grey,2027|Cy,Grey,2027|Di,Grey,2027|Ed,Grey,2033";
    private const string Mixed = "Ada,Mayor Holt,2031|Bo,Mayor Grey,2026|Cy,Gov. Ames,2027|Di,Senate,2028|Ed,Elected,2029|Flo,,2030";

    private static SeatOptions Heir => Usual with { By = "Holt", Succeeds = ["all"], Reading = [("ended", "stay")] };

    [Theory]
    [InlineData(Five, "1 2027:4 2033:5")]
    [InlineData("Ada,Holt,2030|Bo,Grey,2028-06-30|Cy,Grey,2026-03|Di,Grey,", "1 2026-03:2 2028-07-01:3")]
    [InlineData("Ada,Holt,2030|Bo,Grey,2024-06-30|Cy,Grey,2025-01-15", "1 2025-01-15:2 2025-01-16:3")]
    [InlineData("Ada,Holt,|Vacant,Grey,|Vacant,Elected,", "1 2025-01-15:2")]
    [InlineData("Ada,Holt,2030|Holt,Grey,2026|Cy,Grey,2027", "2 2027:3")]
    public void A_seat_changes_hands_after_its_term_or_at_once_if_it_is_empty_or_overdue(string rows, string course) =>
        Assert.Equal(course, Said(Outlook(rows, Heir).Course));

    [Theory]
    [InlineData(1, "1")]
    [InlineData(2, "1 2026-03-02:2")]
    public void An_appointer_fills_seats_up_to_their_last_day(int day, string course) =>
        Assert.Equal(course, Said(Outlook("Ada,Holt,2030|Bo,Grey,2026-03-01", Heir with { Leaves = new(2026, 3, day) }).Course));

    [Theory]
    [InlineData(Five, "Cap 2: 1 2027:2", "Election 0: 1 2026:0", "Longer 2: 1 2029:4 2035:5", "Staggered 1: 1 2027:2 2028:3 2029:4 2033:5")]
    [InlineData("Ada,Holt,2026|Bo,Holt,2027|Cy,Grey,2028", "Cap 1: 2 2026:1", "Election 0: 2 2026:1 2027:0")]
    [InlineData("Holt,Elected,|Bo,Holt,2026|Cy,Grey,2027|Di,Grey,", "Cap 1: 2", "Election 0: 2 2026:1", "Longer 2: 2 2029:3")]
    [InlineData("Holt,Elected,|Bo,Grey,2027", "Cap 0: 1", "Election 0: 1", "Longer 2: 1 2029:2")]
    [InlineData("Ada,Holt,2026|Bo,Elected,2027|Cy,Elected,2028")]
    public void The_remedies_are_those_that_stop_delay_or_end_a_majority(string rows, params string[] remedies) =>
        Assert.Equal(remedies, Outlook(rows, Heir).Remedies.Select(Said));

    [Fact]
    public void Longer_terms_put_off_no_mandatory_retirement() =>
        Assert.DoesNotContain(
            CountOnly("Name,Appointed by,Mandatory retirement|Ada,Grey,2027|Bo,Grey,2028|Cy,Holt,2030", Heir).Bodies[0].Outlook!.Remedies,
            remedy => remedy.Kind == SeatRemedyKind.Longer
        );

    [Fact]
    public void A_remedy_that_was_asked_for_is_shown_even_if_it_does_not_help() =>
        Assert.Equal(
            ["Cap 4: 1 2027:4", "Election 0: 1 2026:0", "Longer 1: 1 2028:4 2034:5", "Staggered 2: 1 2027:3 2028:4 2033:5"],
            Outlook(Five, Heir with { Cap = 4, Longer = 1, PerYear = 2 }).Remedies.Select(Said)
        );

    [Fact]
    public void A_step_names_only_the_seats_that_change_hands()
    {
        var outlook = Outlook("Ada,Holt,2027|Bo,Grey,2027|Cy,Grey,2027", Heir);

        Assert.Equal(["Bo", "Cy"], outlook.Course.Steps[0].SeatsOf);
        Assert.Equal(["Ada"], outlook.Remedies.Single(remedy => remedy.Kind == SeatRemedyKind.Election).Course.Steps[0].SeatsOf);
    }

    [Theory]
    [InlineData("Holt", null, "1 2026:2", "Mayor Grey")]
    [InlineData("Holt", "none", "1")]
    [InlineData("Holt", "Ames", "1 2027:2", "Gov. Ames")]
    [InlineData("Holt", "all", "1 2026:2 2027:3 2028:4 2030:5", "Mayor Grey", "Gov. Ames", "Senate")]
    [InlineData("Senate", null, "1")]
    [InlineData("Gov. Kay", null, "0 2027:1", "Gov. Ames")]
    [InlineData("Kay", null, "0 2026:1 2027:2 2031:3", "Mayor Holt", "Mayor Grey", "Gov. Ames")]
    public void An_appointer_fills_the_seats_of_their_office_unless_told_whose(string by, string? told, string course, params string[] of)
    {
        var outlook = Outlook(Mixed, Usual with { By = by, Succeeds = told is null ? [] : [told] });

        Assert.Equal(of, outlook.Succeeds);
        Assert.Equal(course, Said(outlook.Course));
        Assert.Null(outlook.IfOneOffice);
    }

    [Theory]
    [InlineData("Appointed by", "Bo,Holt,2027", 3, null)]
    [InlineData("Appointed by", "Bo,,2027", 1, null)]
    [InlineData("Appointing governor", "Bo,,2027", 3, null)]
    [InlineData("Appointed by", "Bo,Senate,2027", 1, null)]
    [InlineData("Appointed by", "Bo,Grey,2027", 1, 3)]
    [InlineData("Appointed by", "Bo,Grey,|Cy,Grey,", 1, null)]
    public void A_seat_without_an_appointer_goes_to_the_office_that_fills_all_others(string heading, string rows, int most, int? ifOne)
    {
        var outlook = CountOnly($"Name,{heading},Term ends|Ada,Holt,2030|{rows}", Usual with { Seats = 3 }).Bodies[0].Outlook!;

        Assert.Equal((most, ifOne), (outlook.Course.Most, outlook.IfOneOffice?.Course.Most));
    }

    [Fact]
    public void A_forecast_that_leaves_out_the_empty_seats_says_so() =>
        Assert.Contains(
            "Holt can reach no more than 2 without filling the empty seats. It takes 4 for a majority.",
            CountOnly("Name,Appointed by|Ada,Holt|Bo,Holt|Cy,Elected", Usual with { Seats = 7, By = "Holt" }).Verdict
        );

    [Fact]
    public void The_question_on_ended_terms_counts_those_that_ended_lately_too() =>
        Assert.Contains(
            "The list has 2 such terms.",
            Assert
                .Throws<TableException>(() =>
                    CountOnly(
                        "Name,Appointed by,Since,Term|Ada,Holt,2019-06-01,2 years|Bo,Holt,2022-06-01,2 years|Cy,Holt,2024-06-01,2 years"
                    )
                )
                .Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("Mayor Holt", null, 2)]
    [InlineData("Mayor Holt", "none", null)]
    [InlineData("Senate", null, null)]
    [InlineData("Cllr Holt", null, null)]
    public void Only_the_sole_holder_of_an_office_may_have_followed_someone_without_a_title(string by, string? told, int? most) =>
        Assert.Equal(
            most,
            Outlook($"Ada,{by},2030|Bo,Grey,2027", Usual with { By = by, Succeeds = told is null ? [] : [told] }).IfOneOffice?.Course.Most
        );

    [Fact]
    public void The_outlook_is_for_the_office_with_most_seats() =>
        Assert.Equal("Mayor Holt", Outlook($"Gus,Elected,2030|Hal,Elected,2030|{Mixed}", Usual).By);

    [Theory]
    [InlineData("Ada,Holt,|Bo,Grey,")]
    [InlineData("Ada,Elected,2027|Bo,Elected,2028")]
    public void There_is_no_outlook_if_no_seat_comes_up_or_nobody_appoints(string rows) => Assert.Null(Outlook(rows, Usual));

    [Theory]
    [InlineData("Bo,Holt,2025-01-15,2030", false, 0)]
    [InlineData("Bo,Holt,2025-01-16,2030", false, 1)]
    [InlineData("Holt,,2020-01-01,2030", true, 0)]
    public void The_outlook_notes_an_own_seat_and_appointments_that_have_not_started(string row, bool hasOwnSeat, int notStarted)
    {
        var outlook = CountOnly($"Name,Appointed by,From,Term ends|Ada,Holt,2024-01-01,2030|{row}").Bodies[0].Outlook!;

        Assert.Equal((hasOwnSeat, notStarted), (outlook.HasOwnSeat, outlook.NotStarted));
    }

    [Fact]
    public void Seats_filled_by_appointees_are_counted_next_to_the_appointers_own()
    {
        const string List =
            "Body,Name,Appointed by,Since,Term ends|Panel,Ada,Mayor Holt,2022,2035|Board,Bo,Panel,2023,2035"
            + "|Board,Cy,Mayor Grey,2018,2026|Board,Di,Panel,2019,2027|Board,Ed,Mayor Grey,2018,2028|Board,Flo,Panel,2019,2028";

        var course = CountOnly(List, Usual with { By = "Holt", Succeeds = ["Grey"], Body = "Board" }).Bodies[0].Outlook!.Course;

        Assert.Equal(
            [("2025-01-15", 0, 1), ("2026", 1, 1), ("2027", 1, 2), ("2028", 2, 3)],
            course.All.Select(step => (step.On.Iso, step.Held, step.Indirect))
        );
    }

    private static SeatOutlook Outlook(string rows, SeatOptions options) =>
        CountOnly($"Name,Appointed by,Term ends|{rows}", options).Bodies[0].Outlook!;

    private static string Said(SeatRemedy remedy) => $"{remedy.Kind} {remedy.Number}: {Said(remedy.Course)}";

    private static string Said(SeatCourse course) =>
        $"{course.Start.Held}{string.Concat(course.Steps.Select(step => $" {step.On.Iso}:{step.Held}"))}";
}
