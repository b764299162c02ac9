using System.CommandLine;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab maelstrom</c>: <c>lab test --bin</c> with Maelstrom's flags, folders, last line and exit codes.</summary>
internal static class MaelstromCommand
{
    public const string Name = "maelstrom";
    public const int BadArguments = 254, Aborted = 255;

    private const int Unknown = 2;

    public static Command Build()
    {
        var test = MaelstromSwitches.AddTo(new Command(
            "test",
            "Run a program as the nodes of a cluster, send it a workload, and check the answers.\n\n"
            + "Exit code: 0 valid; 1 invalid; 2 unknown; 254 bad arguments; 255 a node did not start, did not answer init, or exited."));
        test.SetAction(Run);
        return new Command(
            Name, "Test a program in any language with the command line of Maelstrom: lab maelstrom test -w echo --bin ./node")
        {
            test,
            Instead("serve", "Each run's report is one file, which needs no server: open store/latest/report.html."),
            Instead("analyze", "lab judge store/latest/history.edn checks a stored run again."),
            Instead("demo", "The lab has no demo programs: dotnet new actorlab-node writes one, and lab glomers lists the challenges."),
            Instead("doc", "The protocol and the workloads are in docs/reference/maelstrom-workloads.md."),
        };
    }

    /// <summary>Does one run of an order, in a new folder of its store.</summary>
    /// <exception cref="CommandFailed">The nodes did not start, or the run cannot be kept.</exception>
    public static async Task<TestRecord> Test(MaelstromOrder order, int number, TestView view, CancellationToken stopped)
    {
        try
        {
            var request = order.Run(number);
            await order.Lab.Build(view.Progress, stopped).ConfigureAwait(false);
            TestFolder.Try(order.Store, MaelstromSwitches.Store.Name);
            var record = await order.Lab.Test(request, MaelstromStore.Begin(order.Store, request.Name), view.Progress, stopped)
                .ConfigureAwait(false);
            return record.NotKept is { } why ? throw new CommandFailed(why) : record;
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            throw new CommandFailed("The test was interrupted before it began.");
        }
        catch (IOException e)
        {
            throw new CommandFailed($"The run cannot be kept in {order.Store}: {e.Message}");
        }
    }

    private static Command Instead(string name, string sentence)
    {
        var command = new Command(name, sentence) { Hidden = true, TreatUnmatchedTokensAsErrors = false };
        command.SetAction(int (_) => throw new BadInput(sentence));
        return command;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var io = PbmIo.OfProcess();
        var view = new TestView(Renderers.For(io, json: false), io.OutIsTerminal);
        var order = MaelstromSwitches.Read(parsed, view);
        order.Lab.Warnings.ToList().ForEach(warning => view.Tell(warning));
        using var signals = new StopSignals();
        try
        {
            var exit = ExitCode.Success;
            for (var number = 0; number < order.Count && exit == ExitCode.Success; number++)
            {
                var record = await Test(order, number, view, signals.Token).ConfigureAwait(false);
                view.Tell("");
                await io.Out.WriteLineAsync(order.Lab.LastResults).ConfigureAwait(false);
                view.Show(record);
                (exit, var last, var tone) = record switch
                {
                    { Verdict: VerdictKind.Holds } => (ExitCode.Success, "Everything looks good!", Tone.Good),
                    { Verdict: VerdictKind.Undecided } => (Unknown, "Errors occurred during analysis, but no anomalies found.", Tone.Warn),
                    { Failure: ProgramRunNodes.KeepRunning } => (Aborted, "Analysis invalid! A node did not keep running.", Tone.Bad),
                    _ => (ExitCode.Failed, "Analysis invalid!", Tone.Bad),
                };
                view.Tell("");
                view.Tell(last, tone);
            }

            return exit;
        }
        catch (Exception e) when (e is CommandFailed or BadInput)
        {
            view.Tell("");
            await io.Out.FlushAsync().ConfigureAwait(false);
            await io.Error.WriteLineAsync(string.Join('\n', e.Message.Split('\n').Select(SafeText.Escape))).ConfigureAwait(false);
            return Aborted;
        }
        finally
        {
            await io.Out.FlushAsync().ConfigureAwait(false);
        }
    }
}
