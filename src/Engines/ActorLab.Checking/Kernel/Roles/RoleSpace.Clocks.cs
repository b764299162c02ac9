using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <content>True time, which goes on by steps of its own: at any moment, whatever else may happen.</content>
public sealed partial class RoleSpace
{
    /// <summary>Time stops behind the ticks of the scenario: what lies further is outside, as behind a constraint.</summary>
    private bool IsInTime(IWorld world) =>
        ((RoleView)world).Ticks <= _scenario.Clocks!.Ticks && (_scenario.Bounds is not { } bounds || bounds(world));

    /// <summary>How clocks behave; null where that makes no difference.</summary>
    public PhysicalClocks? Clocks => _scenario.Clocks;

    /// <summary>Whether the end of time is all that bounds its worlds.</summary>
    public bool IsBoundByTimeAlone => _layout.HasTime && _scenario.Bounds is null;

    private static void RefuseClocks(Scenario scenario)
    {
        if (scenario.Clocks is { } clocks && (clocks.Ticks < 0 || clocks.Error < 0 || clocks.ReallyOff < 0 || clocks.Tick < TimeSpan.FromMicroseconds(1)))
        {
            throw new ArgumentException($"{scenario.Name} has invalid clocks: ticks and errors must be 0 or more, and a tick takes a microsecond or more.");
        }

        if (scenario is { Clocks: not null, RoundsCommute: true } or { Clocks: not null, Network.NoOpDeliversVanish: true })
        {
            throw new ArgumentException(
                $"{scenario.Name} has clocks, and messages that are delivered at once or in one order: what a role ignores now it may not "
                + "ignore later. Leave out RoundsCommute and NoOpDeliversVanish.");
        }
    }

    private Outcome[][] FirstBoots() =>
    [
        .. Enumerable.Range(0, _layout.Places).Select(_turns.FirstBoot)
            .Select(boots => _layout.HasTime ? _turns.At(boots, 0, learn: true)! : boots),
    ];

    private bool TimePasses(ReadOnlySpan<int> world, Successors into)
    {
        if (_layout.HasTime)
        {
            into.Begin(LabelNumber(StepKind.Tick, 0), 0);
            into.Write(_layout.Time, world[_layout.Time] + 1);
            into.End();
        }

        return true;
    }

    /// <summary>Whether a step that changes nothing now may change something when time has gone on.</summary>
    private bool WaitsForTime(StepKind kind, int detail) =>
        _layout.HasTime && kind is StepKind.Operation or StepKind.Deliver or StepKind.Expire or StepKind.Finish && _turns[detail].Shown is not null;

    private TimeSpan? TimeIn(ReadOnlySpan<int> world) => _layout.HasTime ? TimeAt(world[_layout.Time]) : null;

    private TimeSpan? TimeAt(int ticks) => ticks * _scenario.Clocks?.Tick;
}
