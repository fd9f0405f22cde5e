using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Apparat.Cli;

/// <summary>A call in progress. It reports each further percent to a client that asked for that, and may be cancelled.</summary>
internal sealed class ToolCallProgress(RequestContext<CallToolRequestParams> request, CancellationToken cancel)
    : IProgress<double>,
        IProgress<EnsembleProgress>
{
    private readonly Lock _lock = new();
    private int _told = -1;

    public CancellationToken Cancel => cancel;

    public void Report(EnsembleProgress value) => Report((double)value.Done / Math.Max(1, value.Total));

    public void Report(double value)
    {
        lock (_lock)
        {
            if (request.Params.ProgressToken is not { } token || (int)(100 * value) <= _told || cancel.IsCancellationRequested)
                return;
            _told = (int)(100 * value);
            request.Server.NotifyProgressAsync(token, new() { Progress = _told, Total = 100 }).GetAwaiter().GetResult();
        }
    }
}
