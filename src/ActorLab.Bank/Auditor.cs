using Akka.Actor;
using Akka.Configuration;

namespace ActorLab.Bank;

/// <summary>
/// Reads a number of accounts once a minute, which starts them and keeps sharding from passivating them. Each node has an auditor, and
/// the one on the leader does the work.
/// </summary>
internal sealed class Auditor : ReceiveActor, IWithTimers
{
    private const string Setting = "bank.audited-accounts";
    private const int MaxAccounts = 20_000;
    private const int TicksPerRound = 600;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private int _tick;

    public Auditor(IActorRef accounts, int count)
    {
        var cluster = Akka.Cluster.Cluster.Get(Context.System);

        Receive<Tick>(_ =>
        {
            // While a member is unreachable, the reads would only fill the region's buffer.
            if (cluster.State.Leader != cluster.SelfAddress || !cluster.State.Unreachable.IsEmpty)
            {
                return;
            }

            for (var number = _tick; number < count; number += TicksPerRound)
            {
                accounts.Tell(new Audit($"account-{number}"));
            }

            _tick = (_tick + 1) % TicksPerRound;
        });
        Receive<Balance>(_ => { });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <exception cref="ConfigurationException">The setting is not a number of accounts.</exception>
    public static void StartIfWanted(ActorSystem system, IActorRef accounts)
    {
        if (!int.TryParse(system.Settings.Config.GetString(Setting, "0"), out var count) || count is < 0 or > MaxAccounts)
        {
            throw new ConfigurationException($"{Setting} must be a number from 0 to {MaxAccounts}.");
        }

        if (count > 0)
        {
            system.ActorOf(Props.Create<Auditor>(accounts, count), "auditor");
        }
    }

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), new Tick(), Interval);

    private sealed record Tick;
}
