using System.CommandLine;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Exhibits;

/// <summary><c>lab bench</c>.</summary>
public static class BenchCommand
{
    public static Command Build(AlgorithmSet algorithms, StartLab start)
    {
        var command = new Command("bench", "Benchmark a temporary lab, the model checker, the simulator or lab judge. Close other programs first.");
        command.Subcommands.Add(Raft(start));
        command.Subcommands.Add(Failover(start));
        command.Subcommands.Add(Endurance(start));
        command.Subcommands.Add(Idle(start));
        command.Subcommands.Add(Start(start));
        command.Subcommands.Add(Check(algorithms));
        command.Subcommands.Add(Simulate(algorithms));
        command.Subcommands.Add(Judge());
        command.Subcommands.Add(Pbft(start));
        command.Subcommands.Add(Tx(start));
        command.SetAction((Func<ParseResult, int>)(_ => throw new BadInput($"lab bench needs a benchmark: {string.Join(", ", command.Subcommands.Select(c => c.Name))}.")));
        return command;
    }

    private static Command Raft(StartLab start)
    {
        var (nodes, store) = (Nodes(3), Store());
        var clients = Switches.Numbers("--clients", "How many closed-loop clients, one run for each number", [1, 16, 64, 256], 10_000);
        var seconds = Switches.Number("--seconds", "How long each run takes", 5, 1, 3600);
        var warmUp = Switches.Number("--warm-up", "Seconds of load before the first run of each start", 20, 0, 3600);
        var rounds = Switches.Number("--rounds", "How many starts; the median is reported", 3, 1, 100);
        var against = Switches.Choice(
            "--against", "What to compare with; page is the lab with its live page open, and inspector adds Akka's layer to that page",
            "nothing", "etcd", "nothing", "page", "inspector");
        return Build("raft", "Writes a second, latency, syncs and processor time under load.", [nodes, clients, seconds, warmUp, rounds, store, against], (parsed, stopped) =>
        {
            var other = parsed.GetRequiredValue(against);
            var plan = new ThroughputBench.Plan(
                parsed.GetRequiredValue(nodes), parsed.GetRequiredValue(clients), parsed.GetRequiredValue(seconds),
                parsed.GetRequiredValue(warmUp), parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(store), other == "etcd",
                other == "page");
            return other == "inspector"
                ? InspectorBench.Run(start, plan, Renderer(), stopped)
                : ThroughputBench.Run(start, plan, Renderer(), stopped);
        });
    }

    private static Command Pbft(StartLab start)
    {
        var (nodes, store) = (Nodes(4), Store());
        var clients = Switches.Numbers("--clients", "How many closed-loop clients, one run for each number", [1, 64], 1_000);
        var seconds = Switches.Number("--seconds", "How long each run takes", 5, 1, 3600);
        var warmUp = Switches.Number("--warm-up", "Seconds of load on each target before the first round", 20, 0, 3600);
        var rounds = Switches.Number("--rounds", "How often each is measured, by turns; the median is reported", 3, 1, 100);
        const string Summary = "PBFT's writes a second beside Raft's, with and without signatures.";
        return Build("pbft", Summary, [nodes, clients, seconds, warmUp, rounds, store], (parsed, stopped) =>
            ByzantineBench.Run(
                start,
                new ByzantineBench.Plan(
                    new LabShape(parsed.GetRequiredValue(nodes), parsed.GetRequiredValue(store)), parsed.GetRequiredValue(clients),
                    parsed.GetRequiredValue(seconds), parsed.GetRequiredValue(warmUp), parsed.GetRequiredValue(rounds)),
                Renderer(), stopped));
    }

    private static Command Tx(StartLab start)
    {
        var nodes = Nodes(3);
        var clients = Switches.Numbers("--clients", "How many closed-loop clients, one run for each number", [16], TransferLoad.MaxClients);
        var accounts = Switches.Number("--accounts", "How many accounts; fewer make more conflicts", 26, 2, 1000);
        var seconds = Switches.Number("--seconds", "How long each run takes", 5, 1, 3600);
        var warmUp = Switches.Number("--warm-up", "Seconds of load before the first run; PostgreSQL gets at most 10", 60, 0, 3600);
        var rounds = Switches.Number("--rounds", "How many starts; the median is reported", 3, 1, 100);
        var against = Switches.Choice("--against", "What to compare with, on temporary servers", "nothing", "postgres", "spanner", "nothing");
        Option[] options = [nodes, clients, accounts, seconds, warmUp, rounds, against];
        return Build("tx", "Serializable transfers a second of the transactional store.", options, (parsed, stopped) => TransferBench.Run(
            start,
            new TransferBench.Plan(
                parsed.GetRequiredValue(nodes), parsed.GetRequiredValue(clients), parsed.GetRequiredValue(accounts),
                parsed.GetRequiredValue(seconds), parsed.GetRequiredValue(warmUp), parsed.GetRequiredValue(rounds),
                parsed.GetRequiredValue(against)),
            Renderer(), stopped));
    }

    private static Command Failover(StartLab start)
    {
        var (nodes, store) = (Nodes(3), Store());
        var trials = Switches.Number("--trials", "How many leaders to kill", 30, 1, 1000);
        var seed = Switches.Number("--seed", "The seed for the timing of the kills", 1, 0, int.MaxValue);
        var against = Against();
        return Build("failover", "From kill -9 of the leader to the next acknowledged write.", [nodes, trials, store, seed, against], (parsed, stopped) =>
            FailoverBench.Run(
                start,
                EnoughToLoseOne(parsed, nodes), parsed.GetRequiredValue(trials), parsed.GetRequiredValue(store), parsed.GetRequiredValue(seed),
                parsed.GetRequiredValue(against) == "etcd", Renderer(), stopped));
    }

    private static Command Endurance(StartLab start)
    {
        var (nodes, store, against) = (Nodes(3), Store(), Against());
        var writes = Switches.Number("--writes", "How many writes", 1_000_000, 1_000, 100_000_000);
        var keys = Switches.Number("--keys", "How many keys to write to", 10_000, 1, 1_000_000);
        var missed = Switches.Number("--missed", "How many writes a follower misses", 100_000, 1, 10_000_000);
        return Build("endurance", "Memory, disk and recovery after many writes.", [nodes, writes, keys, missed, store, against], (parsed, stopped) =>
            EnduranceBench.Run(
                start,
                new EnduranceBench.Plan(
                    EnoughToLoseOne(parsed, nodes), parsed.GetRequiredValue(writes), parsed.GetRequiredValue(keys), parsed.GetRequiredValue(missed),
                    parsed.GetRequiredValue(store), parsed.GetRequiredValue(against) == "etcd"),
                Renderer(), stopped));
    }

    private static Command Idle(StartLab start)
    {
        var (nodes, store) = (Nodes(5), Store());
        var seconds = Switches.Number("--seconds", "How long to measure", 20, 1, 3600);
        var settle = Switches.Number("--settle", "Seconds to wait first; the JIT compiler is busy for about two minutes", 10, 0, 3600);
        return Build("idle", "Processor time and memory of each node at rest.", [nodes, seconds, settle, store], (parsed, stopped) =>
            RestBench.Idle(
                start,
                parsed.GetRequiredValue(nodes), parsed.GetRequiredValue(settle), parsed.GetRequiredValue(seconds), parsed.GetRequiredValue(store),
                Renderer(), stopped));
    }

    private static Command Start(StartLab start)
    {
        var (nodes, store) = (Nodes(5), Store());
        var trials = Switches.Number("--trials", "How often to start", 5, 1, 100);
        return Build("start", "From the first process to a leader.", [nodes, trials, store], (parsed, stopped) =>
            RestBench.Start(
                start, parsed.GetRequiredValue(nodes), parsed.GetRequiredValue(trials), parsed.GetRequiredValue(store), Renderer(),
                stopped));
    }

    private static Command Check(AlgorithmSet algorithms)
    {
        var rounds = Switches.Number("--rounds", "How many rounds", 3, 1, 100);
        var threads = Switches.Number("--threads", "How many threads are compared with one", Math.Clamp(Environment.ProcessorCount, 2, 16), 2, 64);
        var managers = Switches.Number("--rms", "Resource managers of two-phase commit; 9 make ten million states", 9, 3, 11);
        var large = Switches.Flag("--large", "Instead, one exploration of a hundred million states in 8 GiB");
        return Build("check", "States a second, bytes a state, and the gain from more threads.", [rounds, threads, managers, large], (parsed, stopped) =>
            Task.FromResult(parsed.GetRequiredValue(large)
                ? CheckBench.Large(algorithms, parsed.GetRequiredValue(threads), Renderer(), stopped)
                : CheckBench.Run(
                    algorithms,
                    parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(threads), parsed.GetRequiredValue(managers), Renderer(), stopped)));
    }

    private static Command Simulate(AlgorithmSet algorithms)
    {
        var rounds = Switches.Number("--rounds", "How many rounds", 3, 1, 100);
        var threads = Switches.Number("--threads", "How many threads are compared with one", Math.Clamp(Environment.ProcessorCount, 2, 16), 2, 64);
        var seconds = Switches.Number("--seconds", "Virtual seconds of each run", 60, 11, 3600);
        return Build("simulate", "Turns a second of Raft with five servers under all faults.", [rounds, threads, seconds], (parsed, stopped) =>
            Task.FromResult(SimulateBench.Run(
                algorithms,
                parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(threads), TimeSpan.FromSeconds(parsed.GetRequiredValue(seconds)), Renderer(), stopped)));
    }

    private static Command Judge()
    {
        var rounds = Switches.Number("--rounds", "How many rounds", 9, 1, 100);
        var operations = Switches.Number("--operations", "Operations or transactions in a history", 10_000, 10, 1_000_000);
        var only = Switches.Choice("--only", "Which checkers to measure; both is the first two", "both", "linearizable", "isolation", "both", "plain");
        return Build("judge", "How long it takes to check histories: linearizability, isolation, sets and the rest.", [rounds, operations, only], (parsed, stopped) =>
        {
            if (parsed.GetRequiredValue(only) is "linearizable" or "both")
            {
                JudgeBench.Run(parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(operations), Renderer(), stopped);
            }

            if (parsed.GetRequiredValue(only) == "plain")
            {
                PlainBench.Run(parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(operations), Renderer(), stopped);
            }

            if (parsed.GetRequiredValue(only) is "isolation" or "both")
            {
                IsolationBench.Run(parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(operations), Renderer(), stopped);
            }

            return Task.FromResult(ExitCode.Success);
        });
    }

    private static Command Build(
        string name, string description, IEnumerable<Option> options, Func<ParseResult, CancellationToken, Task<int>> run)
    {
        var command = new Command(name, description);
        command.AddAll(options);
        command.SetAction(async parsed =>
        {
            using var signals = new StopSignals();
            try
            {
                return await run(parsed, signals.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
            {
                throw new CommandFailed("The measurement was stopped.");
            }
        });
        return command;
    }

    private static Option<int> Nodes(int otherwise) => Switches.Number("--nodes", "How many nodes", otherwise, 1, 9);

    private static int EnoughToLoseOne(ParseResult parsed, Option<int> nodes) => parsed.GetRequiredValue(nodes) is >= 3 and var count
        ? count
        : throw new BadInput("This benchmark kills a node, so it needs --nodes 3 or more to keep a majority.");

    private static Option<string> Store() => Switches.Choice("--store", "Where nodes keep their disks", "sqlite", "sqlite", "memory");

    private static Option<string> Against() => Switches.Choice("--against", "What to compare with", "nothing", "etcd", "nothing");

    private static IRenderer Renderer() => Renderers.For(PbmIo.OfProcess(), json: false);
}
