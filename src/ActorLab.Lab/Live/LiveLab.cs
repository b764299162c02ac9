using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The parts of a lab that its live page needs. They do next to nothing while no page is open.</summary>
internal sealed class LiveLab : IAsyncDisposable
{
    private readonly DataFolder _folder;
    private readonly CancellationTokenSource _ended = new();
    private readonly Task _running;

    public LiveLab(LabParts lab, Func<LiveLab, FrameSource> sourceFor)
    {
        _folder = lab.Folder;
        Record = lab.Supervisor.Record;
        Inspector = new LabInspector(lab.Supervisor, lab.Survey, lab.Nodes, lab.Faults, lab.Log, _ended.Token);
        Source = sourceFor(this);
        Messages = new LiveMessages(lab.Survey, lab.Nodes, Source.RecordsMessages);
        Judge = new LiveJudge(lab.Board, lab.Folder, lab.Machines, lab.Supervisor, plan => Describe(plan, lab.Board), _ended.Token)
        {
            HasTurns = Source.HasTurns,
        };
        Pictures = new LivePictures(lab.Survey, lab.Nodes, Record, Judge);
        Loads = new SteadyLoads(
            lab.Supervisor, lab.Survey, lab.Nodes, lab.Board, lab.Time, lab.Log, Operations, Source.OwnLoad, _ended.Token);
        List<NodeWatch> nodes = [.. lab.Supervisor.Names.Select(node => new NodeWatch(lab.Supervisor, lab.Nodes, lab.Folder, node))];
        Stream = new FrameStream(new FrameMaker(nodes, lab.Faults, this).Next, lab.Log);
        lab.Time.Changed += Stream.Wake;
        _running = Task.WhenAll(Judge.KeepUp(), Stream.Run(_ended.Token), Messages.KeepReading(_ended.Token));
    }

    public LabInspector Inspector { get; }

    public LiveMessages Messages { get; }

    public LivePictures Pictures { get; }

    public PageAccess Access { get; } = new(TimeProvider.System);

    public FrameSource Source { get; }

    public FaultRecord Record { get; }

    public LiveJudge Judge { get; }

    public SteadyLoads Loads { get; }

    public FrameStream Stream { get; }

    public OperationLog Operations { get; } = new();

    public LiveEvents Events { get; } = new();

    /// <summary>Writes the figures so far of the experiment that this lab belongs to; null for other labs. Called for every frame.</summary>
    public Action<OutputWriter>? Experiment { get; set; }

    /// <summary>As far as the judges have got; null before their first look. See <see cref="RunFinding.AsOf"/>.</summary>
    public IReadOnlyList<RunFinding>? Verdicts(ScenarioPlan plan, long now, string? gap) => Loads.Verdicts(plan, now) ?? Judge.Find(plan)?.Verdicts(now, gap);

    public string NewLink(bool onlyWatches = false) => Access.NewLink(_folder.Run.Port, onlyWatches);

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Judge.Dispose();
        Messages.Dispose();
    }

    private static WatchedRun Describe(ScenarioPlan plan, ScenarioBoard board)
    {
        var form = AlgorithmIndex.Catalogue.Find(plan.Name);
        var judge = form.StorePaths.IsEmpty
            ? HistoryJudge.OnCluster(AlgorithmIndex.Known.All, LiveMutants.RightOneOf(plan.Name), plan.Parameters)
            : LinearizabilityJudge.OfStore;
        return new(plan, board.Build(plan), form, judge);
    }
}
