using ActorLab.Algorithms.Mutex;
using ActorLab.Core;

namespace ActorLab.Tests.Mutex;

/// <summary>
/// Processes and their counter, where every message takes a given time. Of what arrives at the same time, that comes first which was
/// sent first.
/// </summary>
internal sealed class TimedRun
{
    private readonly Dictionary<Address, (RoleBinding Role, object State)> _places = [];
    private readonly PriorityQueue<(Address From, Address To, object Message), (long At, int Number)> _due = new();
    private readonly Func<Address, Address, MutexMessage, long> _delay;
    private int _sent;

    /// <param name="nodes">Each has a process; the first has the counter too.</param>
    /// <param name="delay">From sender, receiver and message.</param>
    /// <param name="process">Ricart and Agrawala's if left out.</param>
    public TimedRun(Set<NodeId> nodes, Func<Address, Address, MutexMessage, long> delay, Func<MutexOptions, MutexProcess>? process = null)
    {
        process ??= MutexScenario.Variant.Process;
        _delay = delay;
        CounterAt = new Address(nodes[0], Counter.RoleName);
        Place(CounterAt, RoleBinding.Of(new Counter(nodes)));
        foreach (var node in nodes)
        {
            Place(MutexProcess.At(node), RoleBinding.Of(process(new MutexOptions(nodes.Remove(node), CounterAt))));
        }
    }

    public Address CounterAt { get; }

    /// <summary>Who entered, in order.</summary>
    public List<NodeId> Entries { get; } = [];

    /// <summary>Messages between processes.</summary>
    public int Messages { get; private set; }

    /// <summary>What users were answered, by their number of the operation.</summary>
    public Dictionary<long, HistoryEvent.Completed> Answers { get; } = [];

    /// <summary>A user asks at a certain time.</summary>
    public TimedRun Ask(Address place, long operation, MutexCommand command, long at = 0)
    {
        _due.Enqueue((Address.Outside, place, new Invoke(operation, command)), (at, _sent++));
        return this;
    }

    /// <summary>Until nothing is on its way.</summary>
    public TimedRun Run()
    {
        while (_due.TryDequeue(out var next, out var when))
        {
            var (role, state) = _places[next.To];
            var step = role.Receive(state, next.From, next.Message, Context(next.To));
            _places[next.To] = (role, step.State);
            foreach (var effect in step.Effects)
            {
                Do(next.To, effect, when.At);
            }

            Assert.InRange(_places.Values.Count(place => place.State is MutexState { Disk.Phase: Phase.Inside }), 0, 1);
        }

        return this;
    }

    private void Do(Address self, Effect effect, long now)
    {
        switch (effect)
        {
            case Effect.Send { Message: MutexMessage message } send:
                Messages += self.Role == send.To.Role ? 1 : 0;
                _due.Enqueue((self, send.To, message), (now + _delay(self, send.To, message), _sent++));
                break;
            case Effect.Report { Event: HistoryEvent.Completed completed }:
                Answers.Add(completed.Operation, completed);
                break;
            case Effect.Note: // the only one that these roles write
                Entries.Add(self.Node);
                break;
        }
    }

    private void Place(Address address, RoleBinding role) => _places.Add(address, (role, role.Boot(role.EmptyDisk, Context(address)).State));

    private static TurnContext Context(Address address) => new(address, new NoDice(), () => default);

    private sealed class NoDice : IChoices
    {
        public int Next(int options) => throw new InvalidOperationException("These roles throw no dice.");
    }
}
