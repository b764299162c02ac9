using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary><c>lab replay --on-cluster</c>: a schedule on real processes, whose recordings are then judged.</summary>
public sealed class StagedRun(RecordedScenarios scenarios)
{
    /// <inheritdoc cref="StageOnCluster" />
    public async Task<int> Run(StageRequest request, bool keep, IRenderer renderer)
    {
        StageCommand.Rehearse(request, (_, _) => { }); // what cannot be staged is known before any process starts
        using var signals = new StopSignals();
        var root = Directory.CreateTempSubdirectory("actorlab-stage-").FullName;
        try
        {
            var nodes = request.Scenario.Nodes;
            renderer.Show(new Output.Line([
                $"{nodes.Count} processes of {request.Run} start; messages and timers wait for the schedule."]));
            await using (var lab = await StageLab.Start(scenarios.Catalogue, request, root, signals.Token).ConfigureAwait(false))
            {
                var pure = new PureStage(request.Scenario);
                var driver = new StageDriver(
                    lab, request.Scenario, pure, (number, step) => StageCommand.ShowStep(renderer, number, step));
                await driver.Walk(request.Script, signals.Token).ConfigureAwait(false);
            }

            var replayed = new RecordingReplay(scenarios).Replay(RecordingFiles.Load([root]), judgedAs: request.Scenario);
            return StageCommand.Judge(request, replayed, renderer);
        }
        catch (Exception failed) when (failed is StagingFailed or NodeSilent)
        {
            renderer.Show(new Output.Line([Cell.Bad($"The schedule cannot be carried out on real processes. {failed.Message}")]));
            return RecordingReplay.NotShown;
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            throw new CommandFailed("It was stopped before the schedule had ended.");
        }
        finally
        {
            if (keep)
            {
                RecordingStories.Keep(scenarios, root, Serilog.Core.Logger.None);
                renderer.Show(new Output.Line([$"The folder of the cluster is {root}; lab replay {DiagramOutputs.Quoted(root)} checks its recordings again."]));
            }
            else
            {
                Directory.Delete(root, recursive: true);
            }
        }
    }
}
