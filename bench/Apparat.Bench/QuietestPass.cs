using System.Globalization;

namespace Apparat.Bench;

/// <summary>
/// What a run costs where other work shares the machine: the same runs are played over and over, and of all passes the quietest counts. What
/// disturbs a pass only lengthens it, so that the least is nearest to what the code itself needs.
/// </summary>
internal static class QuietestPass
{
    private const int RunsAPass = 100;

    public static void Print(string name, int passes, Watched? watched)
    {
        var compiled = Worlds.Compile(name);
        var loop = new TurnLoop(compiled);
        IRunObserver observer = watched is null
            ? new Nobody()
            : new RunRecorder(
                compiled,
                watched,
                [.. RunRecorder.Columns(compiled, watched).Select(_ => new double[1])],
                new Fingerprint[1]
            );
        var times = new double[passes];
        var cycles = new double[passes];
        for (var pass = 0; pass < passes; pass++)
        {
            var before = ProcessorClock.Now();
            for (var run = 0; run < RunsAPass; run++)
                loop.Play(1, run, observer);
            times[pass] = (ProcessorClock.Now() - before).TotalMicroseconds / RunsAPass;
            cycles[pass] = times[pass] * ProcessorClock.CyclesAMicrosecond() / 1e6;
        }
        Array.Sort(times);
        Array.Sort(cycles);
        Console.WriteLine($"watched: {watched?.Key ?? "nothing"}");
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"us a run, processor time, {passes} passes of {RunsAPass} runs: {times[0]:0} (quietest), {times[passes / 10]:0} (tenth), {times[passes / 2]:0} (median)"
            )
        );
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"million clock cycles a run: {cycles[0]:0.00} (quietest), {cycles[passes / 10]:0.00} (tenth), {cycles[passes / 2]:0.00} (median)"
            )
        );
    }
}
