using System.Runtime.CompilerServices;

namespace Apparat.Cli;

/// <summary>
/// The command line's only use of Apparat.LanguageModels. Its methods are never inlined and throw none of that assembly's types, so a
/// command without a model does not load it.
/// </summary>
internal static class LanguageModelCall
{
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void CheckName(string model, string source)
    {
        try
        {
            _ = new NamedModelClient(model, _ => null);
        }
        catch (LanguageModelException e)
        {
            throw new UsageException($"{source} does not name a model. {e.Message}");
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    public static string Ask(Terminal terminal, string model, string request, string fileName, CancellationToken cancel)
    {
        using var teller = RunProgressDisplay.Of(terminal, how: null);
        try
        {
            var named = new NamedModelClient(model, terminal.Variable);
            terminal.Say($"Sending {fileName} to {named.Destination}.");
            teller.Now("Waiting for the model");
            return named.AskAsync(request, new ReplyProgress(teller), cancel).GetAwaiter().GetResult();
        }
        catch (LanguageModelException e)
        {
            var hasAnswered =
                e.Failure is ModelFailure.CutOff or ModelFailure.Refusal or ModelFailure.EmptyReply or ModelFailure.ReplyTooLong;
            throw hasAnswered ? new ReplyException(e.Message) : new UsageException(e.Message);
        }
    }

    private sealed class ReplyProgress(RunProgressDisplay teller) : IProgress<long>
    {
        private const int Step = 100;
        private long _told;

        public void Report(long value)
        {
            if (value < _told + Step)
                return;
            _told = value - (value % Step);
            teller.Now($"The model has written {_told:N0} characters");
        }
    }
}
