using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>The code that the page runs on its nodes. One instance serves all runs of that code.</summary>
public interface IPageApplication
{
    /// <summary>Whether it is a reader's code, and not the program that comes with the engine.</summary>
    bool IsOwn { get; }

    /// <summary>Those of <see cref="ClusterSetup.Parameters"/> that have an effect on it.</summary>
    SettingFrame[] Parameters { get; }

    /// <summary>The lines that were typed into it in any run, each with whether it had asked for a secret.</summary>
    IReadOnlyDictionary<string, bool>? Typed { get; }

    /// <summary>Whether the actors and messages of an assembly are the application's own.</summary>
    bool IsOfProgram(System.Reflection.Assembly assembly);

    string SummaryOf(ClusterSetup setup);

    /// <param name="hocon">What the reader has written under Settings; null if nothing was changed.</param>
    /// <exception cref="BadInput">It has a mistake.</exception>
    NodeSettings SettingsOf(string? hocon);

    /// <exception cref="BadInput">The code cannot run.</exception>
    IApplicationRun Begin(LiveCluster cluster);

    /// <summary>Adds its own commands to those of the console.</summary>
    /// <exception cref="BadInput">One of them has the name of another.</exception>
    IReadOnlyList<Palette> AddPalettes(IReadOnlyList<Palette> ofCluster, ClusterSetup setup, Func<LiveCluster> reach);

    /// <summary>Saves the way to the moment that is shown as a spec.</summary>
    JsonObject ToSpec(ClusterRun run, PageRequest.Spec request);

    /// <summary>Prepares "Find a bug" for the branch that is shown.</summary>
    /// <exception cref="CommandFailed">No search can start at that moment.</exception>
    SearchPlan PlanSearch(ClusterRun run, ClusterPageRequest.PlanSearch request);

    /// <summary>Tries one seed of that search. It ends the nodes of any other run.</summary>
    SeedTrial Try(ClusterPageRequest.TrySeed request, Action<string> report);
}
