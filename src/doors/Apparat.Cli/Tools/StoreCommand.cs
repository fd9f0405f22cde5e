using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat store</c>: the simulated runs that are kept to save time.</summary>
internal sealed class StoreCommand(Terminal terminal)
{
    private const double Megabyte = 1 << 20;

    public Command Make()
    {
        var (json, clear) = (
            SharedOptions.Json(),
            SharedOptions.Flag("--clear", "Delete all stored runs, and the rules that were stored for meetings.")
        );
        var command = new Command(
            "store",
            "Show or clear the stored runs, which let a repeated command answer at once. Your own results folders are not affected."
        )
        {
            clear,
            json,
        };
        command.SetAction(parse =>
        {
            var store = Explain.Store(terminal.StoreFolder);
            var (before, meetingsBefore) = (store.Size, StoredMeeting.CountIn(store.Folder));
            if (parse.GetValue(clear))
            {
                store.Clear();
                StoredMeeting.Clear(store.Folder);
            }
            var (count, bytes) = store.Size;
            if (parse.GetValue(json))
                terminal.Write(
                    new JsonObject
                    {
                        ["schema"] = "apparat/store/1",
                        ["folder"] = store.Folder,
                        ["tables"] = count,
                        ["bytes"] = bytes,
                        ["limit"] = store.Limit,
                        ["removed"] = before.Count - count,
                        ["meetings"] = StoredMeeting.CountIn(store.Folder),
                    }
                );
            else if (parse.GetValue(clear))
                terminal.DataLine($"Removed {Told(before.Count, before.Bytes, meetingsBefore)} from {store.Folder}");
            else
                terminal.DataLine(
                    $"{Told(count, bytes, meetingsBefore)} in {store.Folder}\nThe limit is {store.Limit / Megabyte:0} MB; the runs not used for longest are deleted first. To delete all: apparat store --clear"
                );
            return ExitCode.Done;
        });
        return command;
    }

    private static string Told(int count, long bytes, int meetings) =>
        $"{Writing.Count(count, "table")} of runs, {bytes / Megabyte:0.0} MB,"
        + (meetings > 0 ? $" and the rules of {Writing.Count(meetings, "meeting")}" : "");
}
