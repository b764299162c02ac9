using ActorLab.Console;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Controller;

/// <summary>Reports machines that come and go, and restarts the nodes that went down with one.</summary>
internal sealed class MachineNews(DataFolder folder, Supervisor supervisor, ILogger log, ILaunchView view) : IMachineEvents
{
    public void PresenceChanged(JoinedMachine machine)
    {
        var nodes = NodePlacement.NodesOn(folder, machine.Name);
        var change = !machine.IsPresent ? "is unreachable" : machine.LostAt is null ? "joined" : "is back";
        Tell($"Machine {machine.Name} ({machine.Known.Address}) {change}{(nodes.Count > 0 ? $", with {string.Join(", ", nodes)}" : "")}.", machine.IsPresent ? Tone.Good : Tone.Bad);
    }

    public void LostProcesses(string[] nodes) => Array.ForEach(nodes, node => _ = Task.Run(() => Restart(node)));

    public void Warn(string sentence) => Tell(sentence, Tone.Warn);

    private async Task Restart(string node)
    {
        if (folder.Run.Shape.Store == "memory")
        {
            Warn($"{node} went down with its machine and stays down, because its disk was in memory.");
            return;
        }

        try
        {
            await supervisor.Start(node).ConfigureAwait(false);
            Warn($"{node} went down with its machine, and is starting again from its disk.");
        }
        catch (Exception e) when (e is CommandFailed or BadInput)
        {
            Warn($"{node} went down with its machine and was not restarted: {e.Message}");
        }
    }

    private void Tell(string sentence, Tone tone)
    {
        log.Information("{Sentence}", sentence);
        view.Line(sentence, tone);
    }
}
