using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <content>Steps as people read them.</content>
public sealed partial class RoleSpace
{
    /// <inheritdoc />
    public override StepLabel LabelOf(int label)
    {
        var kind = (StepKind)(label % Kinds);
        var subject = label / Kinds;
        switch (kind)
        {
            case StepKind.Boot:
                return new StepLabel(kind, "", "boot");
            case StepKind.Tick:
                return new StepLabel(kind, "", "time passes");
            case StepKind.Crash or StepKind.Restart:
                var node = _layout.Nodes[subject].ToString();
                return new StepLabel(kind, node, kind == StepKind.Crash ? "crash" : "restart");
            case StepKind.Expire:
                var (place, timer) = _turns.Timers[subject];
                return new StepLabel(kind, _turns.AddressOf(place).ToString(), timer.Name, new Input.Expire(timer));
            case StepKind.Finish:
                var (whose, done) = _works[subject];
                var worker = _turns.AddressOf(whose);
                return new StepLabel(kind, worker.ToString(), done.Name, new Input.Deliver(worker, done));
            default:
                var envelope = _turns.Envelopes[subject];
                var input = _turns.InputOf(envelope);
                return new StepLabel(kind, _turns.AddressOf(envelope.To).ToString(), MessageNames.NameOf(input.Message.GetType()), input);
        }
    }

    /// <inheritdoc />
    public override Seq<StoryStep> TellStart(int detail, ReadOnlySpan<int> start) => Seq.ToSeq(
        Pick(FirstBoots(), detail).Select(boot => Tell(StepKind.Boot, boot, TimeAt(0))));

    /// <inheritdoc />
    public override Seq<MessageUnderWay>? UnderWay(ReadOnlySpan<int> world)
    {
        var messages = Seq<MessageUnderWay>.Empty;
        foreach (var token in world[_layout.Network..])
        {
            var (from, to, message) = _turns.Envelopes[token];
            messages = messages.Add(new MessageUnderWay(_turns.AddressOf(from), _turns.AddressOf(to), _turns.Messages[message]));
        }

        return messages;
    }

    /// <inheritdoc />
    public override StoryStep Tell(int label, int detail, ReadOnlySpan<int> before, ReadOnlySpan<int> after)
    {
        var kind = (StepKind)(label % Kinds);
        var subject = label / Kinds;
        switch (kind)
        {
            case StepKind.Operation or StepKind.Deliver or StepKind.Expire or StepKind.Finish:
                return Tell(kind, _turns[detail], TimeIn(before));
            case StepKind.Tick:
                return new StoryStep(kind, Address.Outside, null, null, null, []) { Time = TimeIn(after) };
            case StepKind.Crash:
                return new StoryStep(kind, FirstOn(subject), null, null, null, []);
            case StepKind.Restart:
                var time = TimeIn(before);
                var ways = Reboots(subject, before, learn: true)!;
                var whole = Combinations(ways);
                var boots = detail < whole
                    ? Pick(ways, detail)
                    : Pick(WithTorn(subject, ways, before, learn: true)!, detail - whole);
                return new StoryStep(kind, FirstOn(subject), null, null, null, [])
                {
                    Boots = Seq.ToSeq(boots.Select(boot => Tell(StepKind.Boot, boot, time))),
                };
            default:
                var envelope = _turns.Envelopes[subject];
                return new StoryStep(kind, _turns.AddressOf(envelope.To), _turns.InputOf(envelope), null, null, []);
        }
    }

    private StoryStep Tell(StepKind kind, Outcome outcome, TimeSpan? time) => new(
        kind,
        _turns.AddressOf(outcome.Place),
        outcome.Input,
        outcome.Before < 0 ? null : _turns.States[outcome.Before],
        outcome.Error is null ? _turns.States[outcome.After] : null,
        Seq.ToSeq(outcome.Effects),
        outcome.Torn,
        outcome.ErrorTold ?? outcome.Error)
    {
        Counts = outcome.Counts,
        Time = time,
        Clock = outcome.Shown is { } shown ? _scenario.Clocks!.Around(shown) : null,
    };

    private Address FirstOn(int node) => _turns.AddressOf(_layout.PlacesOf[node][0]);
}
