using System.Runtime.InteropServices;

namespace Apparat.Cli;

/// <summary>
/// Ctrl-C and SIGTERM. The first one is passed on as a cancellation, so that what is finished can be kept; work that does not answer in time is
/// ended with the program. A second one stops at once.
/// </summary>
internal sealed class CancelSignalHandler : IDisposable
{
    private static TimeSpan _patience = TimeSpan.FromSeconds(0.8);
    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration[] _registrations;
    private readonly Terminal _terminal;

    public CancelSignalHandler(Terminal terminal)
    {
        _terminal = terminal;
        _registrations =
        [
            PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop),
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop),
        ];
    }

    public CancellationToken Cancel => _source.Token;

    /// <summary>Gives the command at least this long to end by itself.</summary>
    public static void Allow(TimeSpan time) => _patience = time > _patience ? time : _patience;

    public void Dispose()
    {
        foreach (var registration in _registrations)
            registration.Dispose();
        _source.Dispose();
    }

    private void Stop(PosixSignalContext context)
    {
        if (_source.IsCancellationRequested)
            return;
        context.Cancel = true;
        new Thread(End) { IsBackground = true }.Start();
        _terminal.Say("Stopping. Finished work is kept. Press Ctrl+C again to stop at once.");
        _source.Cancel();
    }

    private static void End()
    {
        Thread.Sleep(_patience);
        Environment.Exit(ExitCode.Cancelled);
    }
}
