namespace Apparat.Seats;

/// <summary>Gives a recount the seats that <see cref="AppointmentReader"/> finds in its list of members.</summary>
internal sealed class ListedMemberships(RecountFileLoader folder)
{
    /// <summary>The option of a recount that answers questions about that list.</summary>
    public const string Option = "members-as";

    private const string Members = RecountFileLoader.Members;

    /// <summary>Whether the list has the documented columns, in one of the formats that they are documented for.</summary>
    public bool IsInOwnForm { get; } =
        folder.MembersReading is []
        && folder.Files.Any(file => file.Is(Members) && !file.HasEnding(".ods", ".json", ".jsonl", ".html", ".htm"))
        && folder.HasColumns(Members, "name", "from", "to");

    /// <summary>Null if there is no list, or it has no dates.</summary>
    public (NameSpellingMatcher People, List<(string Body, Membership Seat)> Seats)? Read()
    {
        try
        {
            if (IsInOwnForm)
                return InOwnForm();
            return folder.MemberList is { } file && (folder.MembersReading.Count > 0 || SeatListDetector.HasTenures(file, folder.Cancel))
                ? AsPublished(file)
                : null;
        }
        catch (TableException question)
        {
            foreach (var one in question.Further.Prepend(question))
            {
                var answers = string.Concat(
                    one.Answers.Select(answer =>
                        new TableQuestionChoice(Option, $"{answer.Option} {answer.Value}", answer.Label).AsOption()
                    )
                );
                folder.Diagnostics.Error(
                    "APP887",
                    new(folder.NameOf(Members), one.Row?.Line ?? 1, 1, 1),
                    one.Message,
                    repair: answers.Length > 0 ? $"Add the right one:{answers}" : null
                );
            }
            return (new([]), []);
        }
    }

    // These columns are documented, so every row is a member and nothing is guessed or asked.
    private (NameSpellingMatcher, List<(string, Membership)>) InOwnForm()
    {
        string[] columns = ["name", "from", "to", "appointed_by", "body"];
        var rows = folder.Rows(Members, columns[..3], [.. Membership.Details, "body"]).ToList();
        if (rows.Count == 0 && !folder.Diagnostics.HasErrors)
            folder.Diagnostics.Error(
                "APP880",
                new(folder.NameOf(Members), 1, 1, 1),
                "This table has no members.",
                repair: "Add a row for each."
            );
        foreach (var row in rows.Where(row => row.Needed("name") is not null && !CellTextReader.IsVacant(row["name"])))
        {
            row.Needed("from");
            if (AppointmentRowReader.IsStrangeEnd(row["to"]) && !row.Lacks("to"))
                row.Day("to");
        }
        if (folder.Diagnostics.HasErrors)
            return (new([]), []);
        var roles = SeatColumnRoles
            .Chosen.Except([SeatColumnRoles.Senior])
            .Select(role => (role, Heading: role == SeatColumnRoles.Until ? "to" : role));
        var list = Read(
            folder.MembersAsCsv,
            [
                .. roles.Select(one =>
                    (
                        TableReadingOptions.Column,
                        $"{one.role}={(columns.Contains(one.Heading) && rows[0].Has(one.Heading) ? one.Heading : "")}"
                    )
                ),
                (TableReadingOptions.LeaveOut, $"1-{int.MaxValue}"),
                (TableReadingOptions.Keep, string.Join(',', TableReadingOptions.Ranges(rows.Select(row => row.Line)))),
                (SectionHeadingReader.Option, SectionHeadingReader.One),
            ]
        );
        var byLine = rows.ToDictionary(row => row.Line);
        return Seats(list, seat => byLine[seat.Line], isOwnForm: true);
    }

    private (NameSpellingMatcher, List<(string, Membership)>) AsPublished(TableInputFile file)
    {
        var list = Read(file, folder.MembersReading.Select(SeatOptions.ReadingOf));
        folder.Notices.Add(list.Table.WhatWasRead);
        var rows = folder.GroupsAndWeights(list.Table, [.. list.Appointments.Select(seat => seat.Row!).Distinct()]);
        return Seats(list, seat => rows[seat.Row!], isOwnForm: false);
    }

    private AppointmentList Read(TableInputFile file, IEnumerable<(string, string)> reading)
    {
        var options = new SeatOptions(DateOnly.FromDateTime(DateTime.Now))
        {
            Reading = [(AlikeAppointers.Apart, AlikeAppointers.All), .. reading],
        };
        var list = options.Mistake is { } mistake
            ? throw new TableException(mistake)
            : AppointmentReader.Read(file, options, folder.Cancel);
        folder.Notices.AddRange(list.Notes);
        folder.HasPeriods |= list.Appointments.Any(seat => seat.From is { IsDay: false } || seat.Gone is { IsDay: false });
        return list;
    }

    private static (NameSpellingMatcher, List<(string, Membership)>) Seats(
        AppointmentList list,
        Func<HeldSeat, TableRow> rowOf,
        bool isOwnForm
    )
    {
        var (people, seats) = (new NameSpellingMatcher(list.Appointments.Select(NameOf)), new List<(string, Membership)>());
        foreach (var body in list.Bodies)
        {
            foreach (var own in body.Appointments.OrderBy(seat => seat.Start).GroupBy(seat => people.Find(NameOf(seat))!))
            {
                foreach (var (seat, next) in own.Zip(own.Skip(1).Append(null)))
                {
                    if (seat.ListedEnd?.Last < seat.Start && isOwnForm)
                        rowOf(seat).Error("APP603", "to", "This tenure ends before it begins.", "Correct one of its dates.");
                    else if (next is not null && seat.SitsOn(next.From?.Last ?? next.Start))
                        rowOf(next)
                            .Error(
                                "APP883",
                                "from",
                                $"{own.Key.Name} already has a seat on this day (line {seat.Line}).",
                                "Correct the dates. If these are two people, give them different names."
                            );
                    else if (AsMembership(own.Key, seat, next) is { } held)
                        seats.Add((body.Name, held.As(rowOf(seat))));
                }
            }
        }
        return (people, seats);

        string NameOf(HeldSeat seat) => isOwnForm ? rowOf(seat)["name"] : seat.Name;
    }

    // Somebody who left in a year may have voted on any day of it, until their own next term begins.
    private static Membership? AsMembership(Member member, HeldSeat seat, HeldSeat? next)
    {
        if (next?.Start == seat.Start)
            return null;
        var handsOver = seat.Gone is { IsDay: true } && seat.Gone == seat.ListedEnd;
        var last = (handsOver ? seat.Gone : seat.Gone?.Before ?? seat.ListedEnd)?.Last ?? DateOnly.MaxValue;
        if (last >= next?.Start)
            return new(member, seat.Start, next.Start.AddDays(-1), seat.AppointedBy);
        return last < seat.Start ? null : new(member, seat.Start, last, seat.AppointedBy) { HandsOver = handsOver };
    }
}
