using System.Diagnostics;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Cluster;

/// <summary>
/// <c>POST /scenarios/{scenario}/time</c>: the lab moves held time, lets one thing happen, and learns what waits now. The answer comes when
/// all turns are durable.
/// </summary>
internal sealed class TimeApi(LabNode node, ScenarioCatalogue catalogue)
{
    private const int MaxText = 600;

    /// <summary>How long a message may take over remoting. One that comes later is found by a later call.</summary>
    private static readonly TimeSpan ArrivalLimit = TimeSpan.FromMilliseconds(500);

    private readonly ConditionalWeakTable<object, string> _texts = [];

    public async Task<IResult> Post(string scenario, HttpRequest request)
    {
        if (!node.Started || node.Find(scenario) is not { Time.IsHeld: true } running)
        {
            return ControlApi.Refusal(StatusCodes.Status409Conflict, $"The time of {scenario} is not held on {node.Node}.");
        }

        var call = await ControlApi.Body<TimeCall>(request, "{\"now\": 0}").ConfigureAwait(false);
        running.Time.MoveTo(call.Now);
        var refusal = call.Move is { } move
            ? await RoleGate.Tell(node.System, running.Plan, Address.Parse(move.Role ?? ""), CommandOf(move)).ConfigureAwait(false)
            : null;
        return ControlApi.Json(View(running, refusal, await Look(running, call).ConfigureAwait(false)));
    }

    private static GateCommand CommandOf(TimeMove move) => move switch
    {
        { Kind: MoveKind.Expire, Timer: { } timer } => new GateCommand.Expire(timer),
        { Message: not { From: not null } } => throw new FormatException("A move needs a message or a timer."),
        { Kind: MoveKind.Drop } => new GateCommand.Drop(MessageKey.AddressOf(move.Message.From), move.Message.Number),
        { Kind: MoveKind.Duplicate } => new GateCommand.Duplicate(MessageKey.AddressOf(move.Message.From), move.Message.Number),
        _ => new GateCommand.Deliver(MessageKey.AddressOf(move.Message.From), move.Message.Number),
    };

    private static MessageKey KeyOf(RoleEnvelope envelope) => new(envelope.Sender.ToString(), envelope.Number);

    private async Task<GateCommand.Watch[]> Look(HostedScenario running, TimeCall call)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(1).ConfigureAwait(false))
        {
            var looks = running.Roles.Select(role => new GateCommand.Watch(role.Address, Admits: call.Now > 0)).ToArray();
            await Task.WhenAll(looks.Select(look => RoleGate.Tell(node.System, running.Plan, look.Role, look))).ConfigureAwait(false);
            if (Stopwatch.GetElapsedTime(began) > ArrivalLimit
                || !(call.Awaited ?? []).Except(looks.SelectMany(look => look.Held.Select(KeyOf))).Any())
            {
                return looks;
            }
        }
    }

    private TimeView View(HostedScenario running, string? refusal, GateCommand.Watch[] looks)
    {
        var (shows, elapsed) = (running.Time.At(TraceRing.Now), running.Time.Elapsed);
        var (turns, sent) = running.Time.Turns.Take();
        var words = new TurnWords(running.Scenario, catalogue.Find(running.Name).Live);
        return new TimeView(
            shows,
            refusal,
            [.. looks.SelectMany(look => look.Held).Select(held => Of(KeyOf(held), held.Target, held.Message))],
            [
                .. from look in looks
                   from timer in look.Timers
                   select new ArmedTimer(look.Role.ToString(), timer.Name, shows + Micros(timer.Due - elapsed), Micros(timer.Length)),
            ],
            [.. turns.Select(words.Of).OfType<ToldTurn>()],
            [
                .. sent.Select(one => Of(new MessageKey(one.From.ToString(), one.Sent.Number), one.Sent.Send.To, one.Sent.Send.Message) with
                {
                    LostTo = one.Sent.LostTo,
                    Delay = one.Sent.Passage.Delay,
                    Overtakes = one.Sent.Passage.Overtakes,
                    IsLie = one.Sent.IsLie,
                    Label = running.Scenario.Illustration.LabelOf(one.Sent.Send.Message),
                }),
            ]);

        static long Micros(TimeSpan time) => (long)Math.Ceiling(time.TotalMicroseconds);
    }

    private SlowMessage Of(MessageKey key, Address to, object message) => new(
        key, (to.Node == Address.Outside.Node ? Address.Outside : to).ToString(),
        MessageNames.Of(message), _texts.GetValue(message, one => SafeText.Shorten(Canonical.Text(one), MaxText)));
}
