using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Runs a description's set-up step in a simulation, so that its times and random values are the same in every worker.</summary>
internal static class DatabaseSetUp
{
    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    public static async Task Run(SimulatedHosts hosts, RunRecording recording)
    {
        var application = hosts.Application;
        var database = new SimulatedDatabase(hosts.Postgres!, _ => { });
        var process = hosts.NewProcess("set-up", application.Request.Environment, "SetUpDatabase");
        process.Print = line => recording.Print(process, line);
        var trouble = $"{process.Title} has ended its process, or is still waiting after an hour of virtual time.";
        hosts.Start(new AgentChannel(process) { OnEvent = (_, _, _) => { } }, application, application.Nodes[0], async program =>
        {
            trouble = await program.SetUpDatabase(application.Description!).ConfigureAwait(false);
            process.Exit(0);
        });

        while ((!process.IsDead || database.HasBackends) && hosts.World.Now < Limit)
        {
            await Task.Delay(100).ConfigureAwait(false);
        }

        if (trouble is not null)
        {
            throw new BadInput(SafeText.Shorten(trouble, 500));
        }
    }
}
