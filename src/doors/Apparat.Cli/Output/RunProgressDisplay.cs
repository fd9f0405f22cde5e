using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>Shows the progress of runs on standard error: at each percent, at each new version, and for the work that follows.</summary>
internal abstract class RunProgressDisplay : IProgress<EnsembleProgress>, IDisposable
{
    private readonly Lock _lock = new();
    private long _told = -1;
    private (long Total, int Of) _stage;

    /// <summary>What was asked for; on a terminal a bar, elsewhere nothing.</summary>
    public static RunProgressDisplay Of(Terminal terminal, string? how) =>
        (how ?? (terminal.Moves ? "bar" : "none")) switch
        {
            "json" => new JsonLines(terminal),
            "bar" => new Bar(terminal),
            _ => new Silence(),
        };

    public void Report(EnsembleProgress value)
    {
        var hundredth = (value.Number * 1000L) + (value.Total == 0 ? 100 : 100 * value.Done / value.Total);
        if (hundredth <= Volatile.Read(ref _told) && (value.Total, value.Of) == _stage)
            return;
        lock (_lock)
        {
            // A study that has just planned more runs starts counting again.
            if ((value.Total, value.Of) != _stage)
            {
                _stage = (value.Total, value.Of);
                Volatile.Write(ref _told, -1);
            }
            if (hundredth <= _told)
                return;
            Volatile.Write(ref _told, hundredth);
            Tell(value);
        }
    }

    public void Dispose() => Clear();

    /// <summary>Makes room for other output.</summary>
    public virtual void Clear() { }

    /// <summary>Tells of work that is no history: reading the answers, drawing the page.</summary>
    public abstract void Now(string work);

    protected abstract void Tell(EnsembleProgress value);

    private sealed class Silence : RunProgressDisplay
    {
        public override void Now(string work) { }

        protected override void Tell(EnsembleProgress value) { }
    }

    private sealed class JsonLines(Terminal terminal) : RunProgressDisplay
    {
        public override void Now(string work) => Write(terminal, new JsonObject { ["schema"] = "apparat/progress/1", ["now"] = work });

        protected override void Tell(EnsembleProgress value) =>
            Write(
                terminal,
                new JsonObject
                {
                    ["schema"] = "apparat/progress/1",
                    ["done"] = value.Done,
                    ["total"] = value.Total,
                    ["world"] = value.World,
                    ["number"] = value.Number,
                    ["of"] = value.Of,
                }
            );

        private static void Write(Terminal terminal, JsonObject line) => terminal.Error.Write(line.ToJsonString(Terminal.OneLine) + "\n");
    }

    private sealed class Bar(Terminal terminal) : RunProgressDisplay
    {
        private const int Width = 24;

        private bool _hasDrawn;

        public override void Now(string work) => Draw($"{work} ...");

        protected override void Tell(EnsembleProgress value)
        {
            var full = value.Total == 0 ? Width : (int)(Width * value.Done / value.Total);
            var worlds =
                value.Of == 1
                    ? ""
                    : $", version {value.Number} of {value.Of}: {Short(value.World == "as it was" ? "current rules" : value.World)}";
            var line =
                $"[{new string('#', full)}{new string('.', Width - full)}] {value.Done} of {value.Total} runs{(value.Done == value.Total ? ", working out the answer" : worlds)}";
            Draw(line);
        }

        public override void Clear()
        {
            if (_hasDrawn)
                Draw("");
        }

        private void Draw(string line)
        {
            _hasDrawn = true;
            terminal.Error.Write($"\r{line}\u001b[K");
        }

        private static string Short(string world) => Terminal.Clean(world.Length <= 32 ? world : world[..29] + "...");
    }
}
