using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Checking.Kernel;
using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>Colours a steered run by valency. The worlds of one setup are explored once.</summary>
internal sealed class Valencies
{
    private (string Setup, ValencyMap Map)? _known;

    /// <exception cref="BadInput">The scenario decides nothing, or is too large.</exception>
    public JsonObject At(AlgorithmSet algorithms, Setup setup, List<string> moves, Action<CheckProgress> progress)
    {
        var key = setup.ToJson().ToJsonString();
        if (_known?.Setup != key)
        {
            Forget();
            var scenario = CheckerSetup.Of(algorithms, setup).Target.Scenario is { Decision: not null } deciding
                ? deciding
                : throw new BadInput(Question.NoDecision);
            _known = (key, ValencyMap.Of(scenario, progress) ?? throw new BadInput(
                $"Valencies are not known: there are more than {ValencyMap.MaxWorlds:N0} states, or a step fails. Try smaller settings."));
        }

        var map = _known.Value.Map;
        return new JsonObject { ["figures"] = FigureJson.Of(new ValencyFigures(map).At(map.Follow(moves))) };
    }

    public void Forget()
    {
        _known?.Map.Dispose();
        _known = null;
    }
}
