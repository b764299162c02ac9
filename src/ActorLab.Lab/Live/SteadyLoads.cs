using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Lab;

/// <summary>Users who keep a scenario busy at a steady rate. A load ends with its scenario.</summary>
internal sealed class SteadyLoads(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, ScenarioBoard board, LabTime time, ILogger log,
    OperationLog operations, Func<Task<bool>>? ownLoad, CancellationToken ended)
{
    public const int MaxRate = 500;
    private const int MaxUsers = 256;
    private const string Palette = "users";

    /// <summary>How long the rate is kept up while no node answers.</summary>
    private const int PatientSeconds = 10;

    private readonly ConcurrentDictionary<string, Load> _loads = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Users> _users = new(StringComparer.Ordinal);

    public LoadStatus? Of(string scenario) => _loads.GetValueOrDefault(scenario)?.Status;

    public bool CanLoad(ScenarioPlan plan) => UsersOf(plan) is { Clients: not null } or { Operate: not null } or { Form.Live.Load: not null };

    /// <summary>What the history of a scenario's load says; null if its turns are judged instead.</summary>
    public IReadOnlyList<RunFinding>? Verdicts(ScenarioPlan plan, long now) =>
        UsersOf(plan).Judged is { } judged ? [judged.Verdict(CrdtWorkload.EndlessClaim, now)] : null;

    /// <summary>Sets the rate. The palette is needed for a scenario whose load consists of console commands.</summary>
    /// <exception cref="CommandFailed">The scenario describes no load.</exception>
    public void Set(ScenarioPlan plan, int rate, Func<LabScenario, Palette>? paletteOf = null)
    {
        if (!CanLoad(plan))
        {
            throw new CommandFailed($"{plan.Name} describes no load: give its family a Load, or its ClusterForm a Live.Load.");
        }

        if (_loads.TryRemove(plan.Name, out var old))
        {
            old.Over.Cancel();
        }

        if (rate > 0)
        {
            _ = Run(plan, _loads[plan.Name] = new Load { Status = new LoadStatus(rate) }, paletteOf);
        }
    }

    private Users UsersOf(ScenarioPlan plan) => _users.GetValueOrDefault(plan.Name) is { } known && known.Plan == plan
        ? known
        : _users[plan.Name] = Hire(plan);

    private Users Hire(ScenarioPlan plan)
    {
        if (ownLoad is not null)
        {
            return new Users(plan, null, null) { Operate = ownLoad };
        }

        var form = AlgorithmIndex.Catalogue.Find(plan.Name);
        if (Workloads.IsReplicator(form))
        {
            var judged = new JudgedLoad(supervisor, name => ClientsOf(new CrdtWorkload(survey.Ids, name) { IsEndless = true }, true), CrdtWorkload.JudgeCounter);
            return new Users(plan, form, null) { Judged = judged, Operate = () => judged.Operate(ended) };
        }

        var workload = form.Live.Load is null ? new RoleWorkload(plan.Name, new ScenarioLoad(form, board.Build(plan), plan.Parameters)) : null;
        return new Users(plan, form, workload is { Clients.IsEmpty: false } ? ClientsOf(workload, keepsHistory: false) : null);

        RunClients ClientsOf(IWorkload asked, bool keepsHistory) =>
            new((node, request, stopped) => Ask(plan.Name, node, request, stopped), asked, plan.Start) { KeepsHistory = keepsHistory };
    }

    private async Task Run(ScenarioPlan plan, Load load, Func<LabScenario, Palette>? paletteOf)
    {
        var (users, pace) = (UsersOf(plan), new Pace(Math.Min(MaxUsers, PatientSeconds * load.Status.Rate), load.Status.Rate));
        using var over = CancellationTokenSource.CreateLinkedTokenSource(ended, load.Over.Token);
        try
        {
            var operate = users.Operate is { } own ? _ => own()
                : users.Clients?.Operator(users: 1, ended) ?? Typist(users, load, paletteOf!);
            var between = TimeSpan.FromSeconds(1) / load.Status.Rate;
            await pace.Drive(
                async _ => (ownLoad is not null || board.Current.Scenarios.Contains(plan))
                    && (time.Of(plan)?.AdmitsLoad(between) == false || await operate(0).ConfigureAwait(false)),
                over.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            log.Error(e, "The load of {Scenario} broke", plan.Name);
        }
        finally
        {
            _loads.TryRemove(KeyValuePair.Create(plan.Name, load));
        }
    }

    /// <summary>The node that takes an operation tells the page how it ended, unless it dies under it.</summary>
    private async Task<NodeAnswer> Ask(string scenario, NodeId node, NodeRequest request, CancellationToken stopped)
    {
        if (supervisor[node.Name].Life != NodeLife.Running)
        {
            throw new NodeSilent($"{node} is not running.") { NeverAsked = true };
        }

        try
        {
            return await client.Operate(node.Name, request, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e) when (!e.NeverAsked && supervisor[node.Name].Life != NodeLife.Paused)
        {
            operations.Unanswered(scenario, node.Name, "an operation of the load", e.Message);
            throw;
        }
    }

    /// <summary>Types the commands of <see cref="LiveForm.Load"/>. Only one that is not understood would go unseen on the page.</summary>
    private Func<int, Task<bool>> Typist(Users users, Load load, Func<LabScenario, Palette> paletteOf)
    {
        var form = (LabScenario)users.Form!;
        var undrawn = form with { Operations = [.. form.Operations.Select(kind => kind with { IsDrawn = false })] };
        var console = new ConsoleHost(new PaletteSet([paletteOf(undrawn) with { Name = Palette }]));
        var nodes = Seq.ToSeq(survey.Ids);
        return async _ =>
        {
            var number = users.NextNumber();
            if (nodes[(int)(number % nodes.Count)] is var node && supervisor[node.Name].Life == NodeLife.Running
                && await console.Run($"{Palette} {form.Live.Load!(number, nodes)} --node {node}", ended).ConfigureAwait(false)
                    is (ExitCode.BadInput, [.., Output.Error error, _]))
            {
                load.Status = load.Status with { Remark = error.Sentence };
            }

            return true;
        };
    }

    /// <summary>They outlast a change of the rate, so that no value is written twice.</summary>
    private sealed record Users(ScenarioPlan Plan, ScenarioEntry? Form, RunClients? Clients)
    {
        private long _number = -1;

        public JudgedLoad? Judged { get; init; }

        /// <summary>One operation, for users who keep their clients themselves.</summary>
        public Func<Task<bool>>? Operate { get; init; }

        public long NextNumber() => Interlocked.Increment(ref _number);
    }

    private sealed class Load
    {
        public required LoadStatus Status { get; set; }

        public CancellationTokenSource Over { get; } = new();
    }
}
