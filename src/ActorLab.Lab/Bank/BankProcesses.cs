using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Inspection;

namespace ActorLab.Lab;

/// <summary>Carries out the commands of <c>bank</c> on the lab's processes.</summary>
internal sealed class BankProcesses(AppNodes app, LiveApp users, Supervisor supervisor, NodeStarter starter, LabShape shape) : IBankHost
{
    public IEnumerable<string> Nodes => supervisor.Names;

    public bool CanEraseJournal => shape.Store == "sqlite" && !app.Application.Request.KeepsJournal;

    public void Configure(ClusterTuning tuning) => app.Tuning = tuning;

    public async Task Restart(CommandContext c, bool erasesJournal, CancellationToken stopped)
    {
        if (erasesJournal && !CanEraseJournal)
        {
            throw new CommandFailed("Only the lab's own SQLite journal can be erased here: leave --fresh out.");
        }

        var living = supervisor.Nodes.Where(node => node.Life is NodeLife.Running or NodeLife.Paused);
        await Task.WhenAll(living.Select(node => supervisor.Kill(node.Name))).ConfigureAwait(false);
        if (erasesJournal)
        {
            Array.ForEach(Directory.GetFiles(app.DataPath, "*.db*"), File.Delete);
            users.ForgetWrites();
        }

        await starter.Start(c, Nodes.First(), supervisor.Start).ConfigureAwait(false);
        await Task.WhenAll(Nodes.Skip(1).Select(node => starter.Start(c, node, supervisor.Start))).ConfigureAwait(false);
    }
}
