namespace ActorLab.Controller;

/// <content>Ends and starts that no user asked for.</content>
public sealed partial class Supervisor
{
    /// <summary>A node that ends so often within <see cref="RestartWindow"/> is left down.</summary>
    public const int MaxRestarts = 5;

    public static readonly TimeSpan RestartWindow = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(1);

    /// <summary>Kills a process on the lab's own account, unless it has ended or been replaced since it was seen.</summary>
    /// <param name="node">As it was seen.</param>
    /// <param name="reason">Completes "n1 was ended by the lab:".</param>
    internal Task End(NodeInfo node, string reason) => Locked(node.Name, async slot =>
    {
        if (slot is { Process: { Alive: true, Reachable: true } process } && slot.Info.Starts == node.Starts)
        {
            slot.EndsBecause = new(EndedBy.Lab, $"{node.Name} was ended by the lab: {reason}");
            await process.Kill().ConfigureAwait(false);
            Report(slot, process);
        }
    });

    /// <summary>Asks a node to end, and kills it after the grace. It stays down, even if it has just ended by itself.</summary>
    public Task Retire(string node, TimeSpan grace) => Locked(node, async slot =>
    {
        slot.RetiredStart = slot.Info.Starts;
        if (slot.Process is { Alive: true } process)
        {
            await (grace > TimeSpan.Zero ? process.Stop(grace) : process.Kill()).ConfigureAwait(false);
        }
    });

    /// <summary>Starts a node whose process has ended, unless a command was quicker or it ends too often.</summary>
    /// <param name="node">As it was seen.</param>
    /// <param name="why">Completes "n1 was started again,".</param>
    internal async Task StartAgain(NodeInfo node, string why)
    {
        try
        {
            await Locked(node.Name, async slot =>
            {
                if (slot.Info is not { Life: NodeLife.Failed } now || now.Starts != node.Starts || slot.RetiredStart == now.Starts)
                {
                    return;
                }

                if (!slot.MayRestart(DateTimeOffset.Now))
                {
                    Restarted?.Invoke(slot.Name, $"{slot.Name} ended {MaxRestarts} times within a minute and stays down; node start {slot.Name} tries again");
                    return;
                }

                await Launch(slot).ConfigureAwait(false);
                Restarted?.Invoke(slot.Name, $"{slot.Name} was started again, {why}");
            }).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The lab is ending.
        }
        catch (Exception e)
        {
            Restarted?.Invoke(node.Name, $"{node.Name} could not be started again: {e.Message}");
        }
    }

    private async Task Watch(NodeSlot slot, INodeProcess process)
    {
        var node = slot.Info;
        await process.Exited.ConfigureAwait(false);
        if (process.EndExpected || _ending.IsCancellationRequested)
        {
            return;
        }

        Report(slot, process);
        if (RestartFailed)
        {
            await Task.Delay(RestartPause, _ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await StartAgain(node, "as --restart asks").ConfigureAwait(false);
        }
    }

    private void Report(NodeSlot slot, INodeProcess process) =>
        EndedUnexpectedly?.Invoke(new UnexpectedEnd(slot.Name, process.Exited.Result, process.LastLines)
        {
            Because = slot.EndsBecause ?? NodeProcess.DowningIn(process.LastLines),
            Uptime = DateTimeOffset.Now - process.Started,
        });
}
