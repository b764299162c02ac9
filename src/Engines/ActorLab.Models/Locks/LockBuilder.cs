using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Models;

/// <summary>
/// Builds the model of a lock from its entry code and exit code. It supplies what all locks share: the non-critical section, the critical
/// section, the loop around them, the fairness and the conditions to check.
/// </summary>
public sealed class LockBuilder
{
    /// <summary>The label of the non-critical section, the only one without fairness: PlusCal's <c>ncs:-</c>.</summary>
    public const string NonCriticalSection = "ncs";

    /// <summary>The label of the critical section.</summary>
    public const string CriticalSection = "cs";

    private readonly List<(string Label, Region Region, Action<ModelStep, int> Body)> _code = [];
    private readonly Process<int> _process;

    /// <summary>Starts the model of a lock.</summary>
    /// <param name="name">The model's name.</param>
    /// <param name="processes">The number of processes. They are numbered from 1.</param>
    public LockBuilder(string name, int processes)
    {
        Processes = [.. Enumerable.Range(1, processes)];
        Model = new ModelBuilder(name);
        _process = Model.Process("p", Processes, NonCriticalSection);
    }

    public IReadOnlyList<int> Processes { get; }

    /// <summary>The underlying builder, on which to declare the lock's variables.</summary>
    public ModelBuilder Model { get; }

    /// <summary>The arrows of the lock's figure; null for none.</summary>
    internal WaitReason? Waits { get; set; }

    /// <summary>
    /// Adds a label to the entry code. Unless its body calls <see cref="Goto"/>, the process continues at the next entry label, or in the
    /// critical section after the last.
    /// </summary>
    public void Entry(string label, Action<ModelStep, int> body) => _code.Add((label, Region.Entry, body));

    /// <summary>
    /// Adds a label to the exit code. Unless its body calls <see cref="Goto"/>, the process continues at the next exit label, or in the
    /// non-critical section after the last.
    /// </summary>
    public void Exit(string label, Action<ModelStep, int> body) => _code.Add((label, Region.Exit, body));

    /// <summary>Sets the label at which a process continues after this step, instead of the next one.</summary>
    public void Goto(ModelStep step, int self, string label) => _process.Goto(step, self, label);

    /// <summary>Returns the current label of a process.</summary>
    public string LabelAt(State state, int self) => _process.At(state, self);

    /// <summary>Returns the region that a process is in: non-critical, entry, critical or exit.</summary>
    public Region At(State state, int self) => LabelAt(state, self) switch
    {
        NonCriticalSection => Region.NonCritical,
        CriticalSection => Region.Critical,
        var label => _code.First(code => code.Label == label).Region,
    };

    /// <summary>Whether a process has entered, and has not finished its exit code.</summary>
    internal bool HasEntered(State state, int self) => At(state, self) is Region.Critical or Region.Exit;

    /// <summary>Gives a label strong fairness: a process that can take its step infinitely often eventually does.</summary>
    public void Strong(string label) => Model.Fair(Fairness.PerLabel(true, label));

    /// <summary>Builds the model, with the conditions of <see cref="DijkstraConditions"/> as its properties.</summary>
    /// <exception cref="ArgumentException">No entry label was added.</exception>
    public Model Build()
    {
        if (_code.All(code => code.Region != Region.Entry))
        {
            throw new ArgumentException("A lock has entry code: add its labels with Entry.");
        }

        static void Nothing(ModelStep step, int self)
        {
        }

        var cycle = _code.Where(code => code.Region == Region.Entry)
            .Prepend((Label: NonCriticalSection, Region: Region.NonCritical, Body: Nothing))
            .Append((Label: CriticalSection, Region: Region.Critical, Body: Nothing))
            .Concat(_code.Where(code => code.Region == Region.Exit)).ToList();
        for (var i = 0; i < cycle.Count; i++)
        {
            var (body, next) = (cycle[i].Body, cycle[(i + 1) % cycle.Count].Label);
            _process.Label(cycle[i].Label, (s, self) =>
            {
                _process.Goto(s, self, next); // The last label leads back to the first; the body may still say otherwise.
                body(s, self);
            });
        }

        Model.Fair(new Fairness(
            $"weak fairness of each process except at {NonCriticalSection}", false,
            step => step.Name == NonCriticalSection ? null : step.Process));
        DijkstraConditions.AddTo(Model, Processes, At);
        Model.Draw(state => [LockFigure.Of(this, state)]);
        return Model.Build();
    }
}
