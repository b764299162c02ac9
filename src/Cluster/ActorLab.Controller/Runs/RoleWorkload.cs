using System.Text.Json;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>The workload that an algorithm of pure roles declares for the simulator.</summary>
/// <param name="scenario">The name under which the nodes run it.</param>
/// <param name="load">Its operations.</param>
public sealed class RoleWorkload(string scenario, ScenarioLoad load) : IWorkload
{
    private static readonly TimeSpan UsualLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MinLimit = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan MaxLimit = TimeSpan.FromSeconds(60);

    public Seq<Address> Clients => load.Load?.Clients ?? [];

    public TimeSpan Think => load.Load?.Think is { } think ? TimeSpan.FromMicroseconds((think.Least + think.Most) / 2) : TimeSpan.Zero;

    public bool CanAlwaysSucceed => !load.RepeatsPlanned;

    public Seq<Call> First => [.. load.Planned.Select((planned, place) => CallOf(planned.Target, new Draw(planned.Target.Role, place, null)))];

    public Call Next(Address client, long number, int seed, int users) =>
        CallOf(client, new Draw(client.Role, load.Load!.FirstNumber + number, seed, users));

    private Call CallOf(Address client, Draw draw)
    {
        var message = MessageOf(client, draw);
        var limit = (message as Invoke)?.Limit ?? UsualLimit;
        limit = limit < MinLimit ? MinLimit : limit > MaxLimit ? MaxLimit : limit;
        return new Call(client, load.CommandOf(client, message), OperationClient.RequestFor(scenario, draw, limit), Read);
    }

    /// <exception cref="BadInput">The algorithm's load threw.</exception>
    private object MessageOf(Address client, Draw draw)
    {
        try
        {
            return load.MessageOf(client.Node, draw);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            throw new BadInput($"The load of {scenario} threw {e.GetType().Name} for operation {draw.Number} of {client}: {e.Message}");
        }
    }

    private CallEnd Read(NodeAnswer answer) => answer.Body.Deserialize<DrawnAnswer>(NodeJson.Options)! switch
    {
        { Outcome: Outcome.Ok, Judged: { } reply } => new(Outcome.Ok, load.Judged!.Read(reply)),
        { Outcome: Outcome.Ok } done => new(Outcome.Ok, done.Text),
        var other => new(other.Outcome, null, other.Text),
    };
}
