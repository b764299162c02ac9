using System.Reflection;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>
/// Records the messages of a real process, in which Akka is not patched. It sees what Akka lets an extension see: mailboxes, the promises
/// of Asks, the event stream, and packets. One lock makes the <see cref="MessageRecorder"/> safe for the process's threads.
/// </summary>
internal sealed class ProcessMessages : IRecordedHost, IMessageWatch
{
    [ThreadStatic]
    private static RecordedThread? _thread;

    [ThreadStatic]
    private static IActorRef? _asking;

    [ThreadStatic]
    private static bool _skipsDeadLetters;

    private readonly NodeAgent _node;
    private readonly MessageRecorder _recorder;
    private readonly StepOutbox _outbox = new();
    private string? _failure;

    public ProcessMessages(NodeAgent node)
    {
        _node = node;
        _recorder = new MessageRecorder(this) { Outbox = _outbox };
        _recorder.Written = _recorder.Export;
        node.Links.Sending = (_, packet) => Record(recorder => recorder.WritesPacket(packet));
        node.Links.Struck = (packet, fate) => Record(recorder => recorder.StrikesPacket(packet, fate));
    }

    /// <summary>Of a process that records.</summary>
    public static ProcessMessages Current => (ProcessMessages)NodeAgent.Current.Messages!;

    /// <summary>The promise whose question this thread is sending.</summary>
    public static IActorRef? Asking
    {
        get => _asking;
        set => _asking = value;
    }

    public Lock Gate { get; } = new();

    public string? Node => _node.Config.Node;

    public RecordedThread Thread => _thread ??= new RecordedThread();

    /// <summary>Runs code of Akka's that makes dead letters of messages whose end is in the record already.</summary>
    public static void Unrecorded(Action action)
    {
        var before = _skipsDeadLetters;
        _skipsDeadLetters = true;
        try
        {
            action();
        }
        finally
        {
            _skipsDeadLetters = before;
        }
    }

    /// <summary>Never throws: a failure ends the record, and the program goes on.</summary>
    public void Record(Action<MessageRecorder> write)
    {
        lock (Gate)
        {
            try
            {
                if (_failure is null)
                {
                    // A thread of the pool goes on to unrelated work, so only a handler knows its cause.
                    Thread.Cause = 0;
                    write(_recorder);
                }
            }
            catch (Exception e)
            {
                _failure = GlimpseReader.Describe(e);
            }
        }
    }

    public void Follow(ExtendedActorSystem system)
    {
        var tap = new MessageTap(system, published => Hear(system, published));
        foreach (var channel in new[] { typeof(AllDeadLetters), typeof(IActorTelemetryEvent), typeof(Error), typeof(Warning) })
        {
            system.EventStream.Subscribe(tap, channel);
        }
    }

    public void Configure(SettingOverrides hocon) => WatchedMailbox.Install(hocon);

    public object StepsAfter(long incarnation, long read)
    {
        (long Skipped, long UpTo, OutgoingStep[] Steps) taken;
        lock (Gate)
        {
            Record(recorder => recorder.Flush());
            taken = _outbox.After(incarnation == _node.Config.Incarnation ? read : 0);
        }

        var (steps, places) = StepOutbox.InWords(taken.Steps);
        return new NodeSteps(_node.Config.Node, _node.Config.Incarnation, taken.Skipped, taken.UpTo, steps, places, _failure);
    }

    public string NodeOf(ActorSystem system) => _node.Config.Node;

    public string NodeOf(Address address) => _node.NameOf(address);

    public bool IsOfProgram(Assembly assembly) => CurrentProcess.IsOfProgram(assembly);

    public string? WhyUnreachable(string from, string to) => _node.Links.WhyUnreachable(to);

    private void Hear(ExtendedActorSystem system, object published)
    {
        if (published is LogEvent { Cause: { } thrown } line && line.LogClass?.IsSubclassOf(typeof(SupervisorStrategy)) == true)
        {
            // Looking an actor up takes locks of Akka's, so it is done before the record's.
            if (ActorPath.TryParse(line.LogSource, out var path)
                && system.Provider.RootGuardian.GetChild(path.Elements) is ActorRefWithCell { Underlying: ActorCell cell })
            {
                Record(recorder => recorder.HasFailed(cell, thrown));
            }
        }
        else if (!_skipsDeadLetters)
        {
            Record(recorder => recorder.Hears(published));
        }
    }

    /// <summary>An <see cref="EventTap"/> that can subscribe before the provider has started.</summary>
    private sealed class MessageTap(ExtendedActorSystem system, Action<object> hear) : MinimalActorRef
    {
        public override ActorPath Path { get; } = new RootActorPath(new Address("akka", system.Name)) / "actorlab-messages";

        public override IActorRefProvider Provider => system.Provider;

        protected override void TellInternal(object message, IActorRef sender) => hear(message);
    }
}
