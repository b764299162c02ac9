namespace ActorLab.Agent;

// What a description says beyond the lab's own workloads.
public abstract partial class ClusterApp
{
    private const int MaxClaimLetters = 200;

    private readonly List<Func<AppNode, Task<object?>>> _code = [];
    private readonly Dictionary<string, OwnModel> _models = [];
    private AppDemands _demands = new();
    private AppScenario? _scenario;

    internal List<(string Judge, Func<AppNode, Task<bool>> Condition)> Conditions { get; } = [];

    /// <summary>Runs once in each run, on the first node with clients, before any operation. It may take a minute.</summary>
    protected void SetUp(Func<AppNode, Task> setUp) =>
        _demands = _demands with { SetUps = [.. _demands.SetUps, AddCode(node => Done(setUp(node)))] };

    /// <summary>A claim that must never be false. The verdict is undecided if no run has ever tried it.</summary>
    /// <param name="claim">Its name in the report.</param>
    /// <param name="condition">
    /// Tried every 0.4 s on each node with clients. One that throws says nothing. Leave it out for a claim that actors make, by publishing
    /// <c>("always", claim, isTrue)</c> on their event stream.
    /// </param>
    protected void Always(string claim, Func<AppNode, Task<bool>>? condition = null) => AddClaim(AgentJudges.Always, claim, condition);

    /// <summary>A claim that some run must make true. Until one does, the verdict is undecided.</summary>
    /// <param name="claim">Its name in the report.</param>
    /// <param name="condition">As for <see cref="Always"/>. Actors publish <c>("sometimes", claim, isTrue)</c>.</param>
    protected void Sometimes(string claim, Func<AppNode, Task<bool>>? condition = null) =>
        AddClaim(AgentJudges.Sometimes, claim, condition);

    /// <summary>Objects that must behave like a model: each command takes effect at one moment between its call and its reply.</summary>
    /// <param name="name">For the report. The keys are this name and a number.</param>
    /// <param name="initial">The model's first state. States must be immutable.</param>
    /// <param name="draw">Makes up a command, from nothing but these dice.</param>
    /// <param name="run">Sends a command to the object with a key.</param>
    /// <param name="model">Returns the next state and the right reply. Replies are compared by class and JSON.</param>
    /// <param name="keys">How many objects, up to 1,000.</param>
    protected void Linearizable<TState, TCommand, TReply>(
        string name, TState initial, Func<Random, TCommand> draw, Func<AppNode, string, TCommand, Task<TReply>> run,
        Func<TState, TCommand, (TState State, TReply Reply)> model, int keys = 3)
    {
        TCommand CommandOf(long number) => draw(new Random((int)number));
        Add(
            new(name, WorkloadKind.Linearizable, keys),
            async (node, order) => OwnModel.JsonOf(await run(node, order.Key, CommandOf(order.Value))));
        _models[name] = new OwnModel(initial, number => CommandOf(number), (state, command) => model((TState)state!, (TCommand)command!));
    }

    /// <summary>A run is broken if fewer than this share of its operations succeed while its faults go on.</summary>
    /// <param name="share">From 0 to 1. It is judged from 20 operations on.</param>
    protected void AnswersAtLeast(double share) => _demands = share is >= 0 and <= 1
        ? _demands with { MinAnswered = share }
        : throw new ArgumentException($"{nameof(AnswersAtLeast)} needs a share from 0 to 1, not {share}.");

    /// <summary>Limits what a planned deployment may cost in a run with no other fault.</summary>
    /// <param name="maxLost">How many requests may have no answer.</param>
    /// <param name="maxAway">How long any key may take to answer a read.</param>
    protected void DuringDeployments(int? maxLost = null, TimeSpan? maxAway = null) => _demands = maxLost < 0 || maxAway < TimeSpan.Zero
        ? throw new ArgumentException($"{nameof(DuringDeployments)} takes no limit below 0.")
        : _demands with { MaxLost = maxLost, MaxAway = maxAway };

    /// <summary>Steps that every run takes in order, in the place of drawn faults. The seed still decides the schedule.</summary>
    protected AppScenario Scenario() => _scenario ??= new AppScenario(AddCode);

    public ModelAnswer Step(ModelQuery step) => _models[step.Workload].Take(step);

    private int AddCode(Func<AppNode, Task<object?>> code)
    {
        _code.Add(code);
        return _code.Count - 1;
    }

    private void AddClaim(string kind, string claim, Func<AppNode, Task<bool>>? condition)
    {
        if (string.IsNullOrWhiteSpace(claim) || claim.Length > MaxClaimLetters || _demands.Claims.Contains(kind + claim))
        {
            throw new ArgumentException($"Each check needs a name of its own, of up to {MaxClaimLetters} letters: change \"{claim}\".");
        }

        _demands = _demands with { Claims = [.. _demands.Claims, kind + claim] };
        if (condition is not null)
        {
            Conditions.Add((kind + claim, condition));
        }
    }
}
