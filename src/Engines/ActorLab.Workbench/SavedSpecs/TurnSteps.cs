using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Picks out of a run's turns what a spec needs: operations, their ends, and new leaders. Thread-safe.</summary>
public sealed class TurnSteps(ClusterForm form)
{
    private const int MaxSteps = 20_000;

    /// <summary>A lab keeps these steps for as long as it runs, and a command can have a megabyte.</summary>
    private const int MaxCommandBytes = 2_000;

    private readonly Lock _lock = new();
    private readonly List<PlayedStep> _steps = [];
    private readonly Dictionary<(Address, long), PlayedStep.Invoked> _open = [];
    private long _term = -1;

    public List<PlayedStep> SoFar()
    {
        lock (_lock)
        {
            return _steps.Count < MaxSteps ? [.. _steps] : [.. _steps, new PlayedStep.LeftOut(_steps[^1].At, "all later operations")];
        }
    }

    /// <param name="at">When the turn ran.</param>
    /// <param name="turn">The next turn of any role.</param>
    /// <param name="isTyped">Whether a command of the console is known to have caused it.</param>
    public void See(long at, Happening turn, bool isTyped = false)
    {
        lock (_lock)
        {
            if (_steps.Count >= MaxSteps)
            {
                return;
            }

            if (turn.Input is Input.Deliver deliver && deliver.Sender == Address.Outside)
            {
                var invoke = deliver.Message as Invoke ?? new Invoke(0, deliver.Message);
                Begin(new PlayedStep.Invoked(at, turn.Where, invoke.Operation, invoke.Command, isTyped));
            }

            foreach (var effect in turn.Effects)
            {
                if (effect is Effect.Report { Event: HistoryEvent.Completed end }
                    && _open.Remove((turn.Where, end.Operation), out var begun))
                {
                    _steps.Add(new PlayedStep.Completed(at, begun, end.Outcome == Outcome.Ok ? end.Reply?.GetType() : null));
                }
            }

            if (RoleGlance.TermLed(form, turn.Where.Role, ReliableLinks.RoleState(turn.After)) is { } term && term > _term)
            {
                _term = term;
                _steps.Add(new PlayedStep.Elected(at, turn.Where.Node));
            }
        }
    }

    private void Begin(PlayedStep.Invoked operation)
    {
        if (Canonical.Bytes(operation.Command).Length > MaxCommandBytes)
        {
            _steps.Add(new PlayedStep.LeftOut(operation.At, $"a {operation.Command.GetType().Name} of more than {MaxCommandBytes} bytes"));
            return;
        }

        _steps.Add(operation);
        _open[(operation.Role, operation.Number)] = operation;
    }
}
