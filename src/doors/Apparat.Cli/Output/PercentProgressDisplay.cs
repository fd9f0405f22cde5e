namespace Apparat.Cli;

/// <summary>Shows the progress of a long calculation, on a terminal only.</summary>
internal sealed class PercentProgressDisplay(Terminal terminal) : IProgress<double>, IDisposable
{
    private int _told;

    public void Report(double value)
    {
        var hundredth = (int)(100 * value);
        if (!terminal.Moves || hundredth <= _told)
            return;
        _told = hundredth;
        terminal.Error.Write($"\r{hundredth}%\u001b[K");
    }

    public void Dispose()
    {
        if (_told > 0)
            terminal.Error.Write("\r\u001b[K");
    }
}
