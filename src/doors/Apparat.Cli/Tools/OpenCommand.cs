using System.ComponentModel;
using System.Diagnostics;
using System.Net;

namespace Apparat.Cli;

/// <summary><c>apparat open</c>: shows the web site and does its work.</summary>
internal sealed class OpenCommand(Terminal terminal)
{
    // Browsers store documents by port, so the same one is tried first at every start.
    private const int UsualPort = 19220;
    private const int PortsTried = 20;

    public Command Make()
    {
        var port = SharedOptions.Value<int?>("--port", "N", $"The port on this computer. Default: {UsualPort}, or the next free one.");
        var noBrowser = SharedOptions.Flag("--no-browser", "Only print the address.");
        var command = new Command(
            "open",
            "Check by-laws in your browser. Only this computer can reach the page, until you press Ctrl+C or close the terminal."
        )
        {
            port,
            noBrowser,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var ports = Ports(parse.GetValue(port));
                // It ends with the process. To close it would send an empty "200 OK" down each connection that a browser holds ready,
                // and the browser would show that in place of the page after a restart.
                var server = SiteServer.Start(
                    SiteFiles.Shipped().ForNativeEngine(),
                    new PageCallDispatcher(() => CallJson.Default, new ExternalConverters()).Answer,
                    ports
                );
                if (parse.GetValue(port) is null && new Uri(server.Address).Port != UsualPort)
                    terminal.Say(
                        $"Port {UsualPort} is in use, so this takes another. A browser keeps work by port: what you did before is still at port {UsualPort}, and does not show here. "
                            + "To see it, use the Apparat that is running there, or end the program that has that port and start again."
                    );
                terminal.DataLine(server.Address);
                terminal.Say("Apparat is running at this address. Keep this terminal open while you use the page. Press Ctrl+C to stop.");
                if (!parse.GetValue(noBrowser))
                    ShowInBrowser(server.Address);
                await server.Serve(cancel);
                return ExitCode.Done;
            }
        );
        return command;
    }

    private static IEnumerable<int> Ports(int? chosen) =>
        chosen switch
        {
            null => Enumerable.Range(UsualPort, PortsTried),
            >= 1024 and <= IPEndPoint.MaxPort => [chosen.Value],
            _ => throw new UsageException("--port takes a number from 1024 to 65535."),
        };

    private void ShowInBrowser(string address)
    {
        try
        {
            Process.Start(new ProcessStartInfo(address) { UseShellExecute = true })?.Dispose();
        }
        catch (Win32Exception)
        {
            terminal.Say("No browser could be started. Copy the address into one.");
        }
    }
}
