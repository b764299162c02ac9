using System.Collections;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Agent;

/// <summary>
/// Describes an Akka.NET application to the lab: how its nodes start, what clients ask of it, and how the answers are judged. Derive a
/// class, and call these methods in its constructor. Each node creates an instance of its own, so keep no state in it.
/// </summary>
/// <remarks>
/// The lab draws the arguments from the run's seed. An operation that returns is acknowledged. One that throws, or whose node dies,
/// may or may not have taken effect, unless it throws <see cref="OperationRefusedException"/>.
/// </remarks>
public abstract partial class ClusterApp
{
    private const int MaxKeys = 1_000;
    private const int MaxServices = 20;

    private readonly List<NodeGroup> _groups = [];
    private readonly Dictionary<string, (WorkloadManifest Manifest, Func<AppNode, OperationOrder, Task<object?>> Run)> _workloads = [];

    /// <summary>Not by their type, which a program without a host does not have.</summary>
    internal List<Delegate> Replacements { get; } = [];

    public List<ServiceHandler> Services { get; } = [];

    /// <summary>Adds nodes that run a program. They are named n1, n2 and so on, in the order of these calls.</summary>
    /// <typeparam name="TProgram">Any public type of the program's own project.</typeparam>
    /// <param name="count">How many; a lab has at most nine nodes.</param>
    protected NodeGroup Nodes<TProgram>(int count) => AddNodes(typeof(TProgram).Assembly.Location, count);

    /// <summary>Like <see cref="Nodes{TProgram}"/>, for a program that has no public type.</summary>
    /// <param name="program">The assembly name of a project that the description refers to, such as <c>Shop</c>.</param>
    /// <param name="count">How many; a lab has at most nine nodes.</param>
    protected NodeGroup Nodes(string program, int count) =>
        AddNodes(Path.Combine(Path.GetDirectoryName(GetType().Assembly.Location)!, $"{program}.dll"), count);

    /// <summary>Sets that only grow. Every acknowledged element must be there at the end, and nothing that was never added.</summary>
    /// <param name="name">For the report. The keys are this name and a number, such as <c>basket-0</c>.</param>
    /// <param name="add">Adds an element, which is new each time, to the set with a key.</param>
    /// <param name="read">Returns all elements of the set with a key.</param>
    /// <param name="keys">How many sets, up to 1,000.</param>
    protected void Set(string name, Func<AppNode, string, long, Task> add, Func<AppNode, string, Task<long[]>> read, int keys = 6) =>
        Add(new(name, WorkloadKind.Set, keys), WriteOrRead(add, read));

    /// <summary>Sets whose read returns any sequence of whole numbers, such as a <c>List&lt;int&gt;</c>.</summary>
    protected void Set<TElements>(
        string name, Func<AppNode, string, long, Task> add, Func<AppNode, string, Task<TElements>> read, int keys = 6)
        where TElements : IEnumerable?
    {
        WholeNumbers.Require<TElements>(name);
        Set(name, add, (node, key) => WholeNumbers.Of(read(node, key)), keys);
    }

    /// <summary>Counters that start at 0. At the end, each must have every acknowledged amount once, and no other more than once.</summary>
    /// <param name="name">For the report. The keys are this name and a number.</param>
    /// <param name="add">Adds a positive amount to the counter with a key.</param>
    /// <param name="read">Returns the counter with a key.</param>
    /// <param name="keys">How many counters, up to 1,000.</param>
    protected void Counter(string name, Func<AppNode, string, long, Task> add, Func<AppNode, string, Task<long>> read, int keys = 6) =>
        Add(new(name, WorkloadKind.Counter, keys), WriteOrRead(add, read));

    /// <summary>Registers that must be linearizable: a read returns the last value written before it, on whichever node.</summary>
    /// <param name="name">For the report. The keys are this name and a number.</param>
    /// <param name="write">Replaces the value of the register with a key.</param>
    /// <param name="read">Returns the value; null if none was written.</param>
    /// <param name="keys">How many registers, up to 1,000.</param>
    protected void Register(string name, Func<AppNode, string, long, Task> write, Func<AppNode, string, Task<long?>> read, int keys = 6) =>
        Add(new(name, WorkloadKind.Register, keys), WriteOrRead(write, read));

    /// <summary>A queue. Every acknowledged element must come out, at the latest when the lab empties the queue at the end.</summary>
    /// <param name="name">For the report.</param>
    /// <param name="enqueue">Adds an element, which is new each time.</param>
    /// <param name="dequeue">Removes and returns an element; null if there is none.</param>
    protected void Queue(string name, Func<AppNode, long, Task> enqueue, Func<AppNode, Task<long?>> dequeue) =>
        Add(new(name, WorkloadKind.Queue), async (node, order) => order.F switch
        {
            "enqueue" => await Done(enqueue(node, order.Value)),
            "dequeue" => await dequeue(node) ?? throw new OperationRefusedException("The queue is empty."),
            _ => await Drain(() => dequeue(node)),
        });

    /// <summary>Accounts named <c>0</c>, <c>1</c> and so on. Every read must show the same total, and no account overdrawn.</summary>
    /// <param name="name">For the report.</param>
    /// <param name="accounts">How many, from 2 to 1,000.</param>
    /// <param name="total">What they hold together from the start.</param>
    /// <param name="transfer">Moves an amount from the first account to the second.</param>
    /// <param name="read">Returns all balances at one moment, in the order of the accounts.</param>
    protected void Bank(
        string name, int accounts, long total, Func<AppNode, string, string, long, Task> transfer, Func<AppNode, Task<long[]>> read) =>
        Add(new(name, WorkloadKind.Bank, accounts, total), async (node, order) =>
            order.F == "read" ? await read(node) : await Done(transfer(node, order.Key, order.To, order.Value)));

    /// <summary>Accounts whose read returns any sequence of whole numbers.</summary>
    protected void Bank<TBalances>(
        string name, int accounts, long total, Func<AppNode, string, string, long, Task> transfer, Func<AppNode, Task<TBalances>> read)
        where TBalances : IEnumerable?
    {
        WholeNumbers.Require<TBalances>(name);
        Bank(name, accounts, total, transfer, node => WholeNumbers.Of(read(node)));
    }

    /// <summary>An operation of your own, which <see cref="Finally"/> judges.</summary>
    /// <param name="name">Its <see cref="AppOperation.Name"/>.</param>
    /// <param name="run">Gets a number that no other call gets. Its result is kept as JSON.</param>
    protected void Operation<TReply>(string name, Func<AppNode, long, Task<TReply>> run) =>
        Add(new(name, WorkloadKind.Operation), async (node, order) => await run(node, order.Value));

    /// <summary>An operation of your own that is sent only to the nodes that run the same program as a group.</summary>
    protected void Operation<TReply>(NodeGroup nodes, string name, Func<AppNode, long, Task<TReply>> run) => Add(
        new(name, WorkloadKind.Operation) { Program = Path.GetFileName(nodes.Program.Path) },
        async (node, order) => await run(node, order.Value));

    /// <summary>A check of your own. It runs on every node after all faults are healed, and is repeated for a while if it fails.</summary>
    /// <param name="claim">What must hold, as the judge's name in the report.</param>
    /// <param name="check">Gets the calls of every <c>Operation</c>. Returns null if the claim holds, or else what is wrong.</param>
    protected void Finally(string claim, Func<AppNode, IReadOnlyList<AppOperation>, Task<string?>> check) =>
        Add(new(claim, WorkloadKind.Check), async (node, order) => await check(node, order.History));

    /// <summary>
    /// Changes the services of every node's host under <c>lab simulate</c>, after the program has added its own. Use it to put a stand-in
    /// in the place of what cannot be simulated, such as a native client.
    /// </summary>
    protected void ReplaceInSimulation(Action<IServiceCollection> replace) => Replacements.Add(replace);

    /// <summary>
    /// Gives a host outside the application a web server under <c>lab simulate</c>. It can be slow, be down, or lose its answer, and
    /// <see cref="AppNode.Received"/> tells a check what it got. One instance of the description serves it for a whole run, so the handler
    /// may keep state in its closure.
    /// </summary>
    /// <param name="host">
    /// A name, which is served on ports 80 and 443, or one with a scheme and a port, such as <c>https://payments.example:8443</c>.
    /// </param>
    /// <param name="answer">
    /// Returns a <see cref="System.Net.HttpStatusCode"/>, a string, bytes, an <see cref="HttpResponseMessage"/>, null for an empty answer,
    /// or any other value, which is sent as JSON; or a task of one. If it throws, the status is 500.
    /// </param>
    protected void Service(string host, Func<ServiceRequest, object?> answer)
    {
        var service = ServiceHandler.For(host, answer);
        if (Services.Count == MaxServices || Services.Exists(other => other.Host == service.Host))
        {
            throw new ArgumentException($"A description has at most {MaxServices} services, and one for each host: leave \"{host}\" out.");
        }

        Services.Add(service);
    }

    public AppManifest ToManifest() =>
        new(GetType().FullName!, [.. _groups.Select(group => group.Program)], [.. _workloads.Values.Select(one => one.Manifest)])
        {
            Services = [.. Services.Select(service => service.Host)],
            Allowed = [.. _allowed],
            Commands = [.. _commands.Values.Select(command => command.Manifest)],
            NeedsPostgres = _needsPostgres,
            Redis = _redis,
            HasSetUp = _setUps.Count > 0,
            Demands = _demands with { Scenario = [.. _scenario?.Steps ?? []] },
        };

    internal Task<object?> Run(AppNode node, OperationOrder order)
    {
        var isSetUp = order.Workload == AppDemands.Step && _demands.SetUps.Contains((int)order.Value);
        return _signIn is null || isSetUp ? RunNow(node, order) : RunSignedIn(node, order, _signIn);
    }

    private static Func<AppNode, OperationOrder, Task<object?>> WriteOrRead<T>(
        Func<AppNode, string, long, Task> write, Func<AppNode, string, Task<T>> read) =>
        async (node, order) => order.F == "read" ? await read(node, order.Key) : await Done(write(node, order.Key, order.Value));

    private static async Task<object?> Done(Task work)
    {
        await work;
        return null;
    }

    private static async Task<object?> Drain(Func<Task<long?>> dequeue)
    {
        var left = new List<long>();
        while (await dequeue() is { } element)
        {
            left.Add(element);
        }

        return left;
    }

    private Task<object?> RunNow(AppNode node, OperationOrder order) =>
        order.Workload == AppDemands.Step ? _code[(int)order.Value](node)
        : order.Command is { } command ? _commands[command].Run(node, order)
        : _workloads.TryGetValue(order.Workload, out var workload) ? workload.Run(node, order)
        : throw new OperationRefusedException($"The description has nothing called {order.Workload}.");

    private NodeGroup AddNodes(string program, int count)
    {
        _groups.Add(new NodeGroup(new ProgramManifest(program, count, [], [], [])));
        return _groups[^1];
    }

    private void Add(WorkloadManifest workload, Func<AppNode, OperationOrder, Task<object?>> run)
    {
        var fewest = workload.Kind == WorkloadKind.Bank ? 2 : 1;
        if (workload.Keys < fewest || workload.Keys > MaxKeys)
        {
            throw new ArgumentException($"\"{workload.Name}\" needs {fewest} to {MaxKeys} keys or accounts, not {workload.Keys}.");
        }

        if (string.IsNullOrWhiteSpace(workload.Name) || !_workloads.TryAdd(workload.Name, (workload, run)))
        {
            throw new ArgumentException($"The name \"{workload.Name}\" is empty or used twice: give each workload and check its own.");
        }
    }
}
