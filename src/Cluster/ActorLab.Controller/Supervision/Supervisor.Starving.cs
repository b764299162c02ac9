using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <content>Processes that get only a share of the time. They count as running, also while they stand still.</content>
public sealed partial class Supervisor
{
    /// <summary>A longer stand is noted in <see cref="Lives"/> as a pause. A busy machine causes shorter ones too.</summary>
    private static readonly TimeSpan NotedStand = TimeSpan.FromMilliseconds(500);

    /// <summary>Lasts until the node is resumed or paused, or its process ends.</summary>
    internal Task Starve(string node, double share) => Locked(node, async slot =>
    {
        await EndStarvation(slot).ConfigureAwait(false);
        if (Running(slot).Paused)
        {
            throw new CommandFailed($"{node} is paused: node resume {node} resumes it.");
        }

        slot.Starvation = new Starvation();
        Record.Add(TraceRing.Now, new FaultAction.Starve(new(node), share));
        _ = KeepStarving(slot, slot.Starvation, share);
    });

    private async Task KeepStarving(NodeSlot slot, Starvation starvation, double share)
    {
        try
        {
            for (var number = 0L; GoesOn(); number++)
            {
                var (stands, runs) = AkkaSyntax.StarvedSlice(number, share);
                await Step(() => Stand(slot, starvation, stands), stands).ConfigureAwait(false);
                await Step(() => RunOn(slot, starvation), runs).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
            // The lab is ending, and resumes each process that it stops.
        }

        bool GoesOn() => slot.Starvation == starvation && slot.Process is { Alive: true };

        // Under the gate, so that no signal follows the command that ends the starvation.
        async Task Step(Func<Task> signal, TimeSpan length)
        {
            await IfReachable(Locked(slot.Name, _ => GoesOn() ? signal() : Task.CompletedTask)).ConfigureAwait(false);
            await Task.Delay(length, _ending.Token).ConfigureAwait(false);
        }
    }

    private async Task Stand(NodeSlot slot, Starvation starvation, TimeSpan length)
    {
        await Running(slot).Pause().ConfigureAwait(false);
        if (length > NotedStand)
        {
            starvation.IsNotedAsPaused = true;
            NotePause(slot.Name);
        }
    }

    private async Task RunOn(NodeSlot slot, Starvation starvation)
    {
        if (Running(slot) is { Paused: true } process)
        {
            await process.Resume().ConfigureAwait(false);
        }

        if (starvation.IsNotedAsPaused)
        {
            starvation.IsNotedAsPaused = false;
            NoteResume(slot.Name);
        }
    }

    /// <returns>False if the node was not starved.</returns>
    private async Task<bool> EndStarvation(NodeSlot slot)
    {
        if (slot.Starvation is not { } starvation)
        {
            return false;
        }

        await RunOn(slot, starvation).ConfigureAwait(false);
        slot.Starvation = null;
        Record.Add(TraceRing.Now, new FaultAction.Starve(new(slot.Name), Share: 1));
        return true;
    }
}

/// <summary>One <c>node starve</c> of one process.</summary>
internal sealed class Starvation
{
    public bool IsNotedAsPaused { get; set; }
}
