using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace PingPong;

public sealed record Ping(int Number);

public sealed record Pong(int Number);

/// <summary>Pings the members of the cluster in turn.</summary>
public sealed class Pinger : ReceiveActor, IWithTimers
{
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private int _sent;

    public Pinger() => ReceiveAsync<Tick>(_ => PingNext());

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() =>
        Timers.StartPeriodicTimer("tick", new Tick(), TimeSpan.FromSeconds(2));

    private async Task PingNext()
    {
        var members = Cluster.Get(Context.System).State.Members;
        if (members.IsEmpty)
        {
            return;
        }

        var address = members[_sent % members.Count].Address;
        var ponger = Context.ActorSelection($"{address}/user/ponger");
        try
        {
            var pong = await ponger.Ask<Pong>(new Ping(++_sent), TimeSpan.FromSeconds(1));
            _log.Info("Pong {0} from {1}", pong.Number, address.Host);
        }
        catch (AskTimeoutException)
        {
            _log.Warning("No answer from {0}", address.Host);
        }
    }

    private sealed record Tick;
}

public sealed class Ponger : ReceiveActor
{
    private int _answered;

    public Ponger() => Receive<Ping>(ping =>
    {
        _answered++;
        Sender.Tell(new Pong(ping.Number));
    });
}
