using ActorLab.BrowserCluster;
using ActorLab.BrowserPrograms;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground.Parity;

/// <param name="Printed">The lines of the program's console.</param>
/// <param name="Shown">All that the page has: the log, the answers to commands, the explanation, the verdicts and the ending.</param>
internal sealed record TabOutcome(string[] Printed, string Shown);

/// <summary>A program on the tab's engine, until it ends or the time is up.</summary>
/// <param name="Code">As the tab's compiler has made it.</param>
/// <param name="Seconds">Of virtual time.</param>
/// <param name="Lines">What the reader types into the console.</param>
internal sealed record TabRun(string Code, int Seconds, TypedLine[] Lines)
{
    private static readonly ProgramCompiler Compiler = new(new CompilerInputs(BuiltSite.Inputs.Read), BuiltSite.Inputs.Read);

    private static ClusterSetup Setup => new(Seed: 1, Nodes: 3, Accounts: 30, Rate: 4, Hocon: null);

    /// <summary>Whether the outcome is that of a second run, from the first one's link.</summary>
    public bool IsFromLink { get; init; }

    public static TabRun Of(Dictionary<string, string> files, int seconds, params TypedLine[] lines)
    {
        lock (Compiler)
        {
            var (code, mistakes) = Compiler.Compile(files);
            Assert.True(code is not null && mistakes.TrueForAll(mistake => mistake.IsWarning), string.Join('\n', mistakes));
            return new TabRun(code.ToText(), seconds, lines);
        }
    }

    /// <summary>Only for the <see cref="PageProcess"/>.</summary>
    public TabOutcome Play()
    {
        var run = Open();
        var answers = new List<Func<IEnumerable<Output>>>();
        var waiting = new Queue<TypedLine>(Lines);
        while (run.Now.Time < Seconds * 1e6 && run.Now.Ending is null)
        {
            if (waiting.TryPeek(out var typed) && typed.At * 1e6 <= run.Now.Time)
            {
                var reply = run.Obey(waiting.Dequeue().Line);
                answers.Add(() => reply.Outputs);
            }
            else
            {
                run.Next();
            }
        }

        if (IsFromLink)
        {
            var moves = TimedMove.UpTo(run.Now, run.Now.Time);
            run = Open();
            run.Restore(moves);
        }

        var log = run.Cluster.Log!;
        string?[] shown =
        [
            .. log.All.Select(line => $"{line.Node}: {line.Text}"),
            .. answers.SelectMany(outputs => outputs()).Select(ClusterScript.TextOf),
            .. run.Now.Akka.Explanation.Select(sentence => sentence.Text),
            .. run.Now.Verdicts.Select(verdict => $"{verdict.Name}: {verdict.Verdict}. {verdict.Sentence}"),
            .. run.Branch.Select(moment => moment.Progress).OfType<string>(),
            run.Now.Akka.Program?.ClockRemark,
            run.Now.Ending,
        ];
        return new([.. log.Printed.Where(line => line.Kind == PrintedAs.Console).Select(line => line.Text)], string.Join('\n', shown));
    }

    private BrowserCluster.ClusterRun Open() => new(Setup, new ProgramApplication(Compiled.Parse(Code)), _ => { }) { CanBeStopped = true };
}
