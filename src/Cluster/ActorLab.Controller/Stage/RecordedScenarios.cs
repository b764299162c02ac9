using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <inheritdoc />
/// <param name="algorithms">Those of the program.</param>
/// <param name="catalogue">What nodes run of them. Not called for files other than recordings, which then load nothing of Akka.</param>
public sealed class RecordedScenarios(AlgorithmSet algorithms, Func<ScenarioCatalogue> catalogue) : IRecordedScenarios
{
    public AlgorithmSet Algorithms => algorithms;

    public ScenarioCatalogue Catalogue => catalogue();

    public Scenario Build(RecordedLine.Start start)
    {
        try
        {
            return FormOf(start.Scenario)
                .Build(new ScenarioRequest(start.Nodes, start.Parameters, new HoconSettings(LabHocon.FromPairs(start.Settings))));
        }
        catch (Exception e) when (e is NodeRefusal or FormatException)
        {
            throw new BadInput($"What was recorded cannot be built: {e.Message}");
        }
    }

    public ClusterForm FormOf(string scenario) => Catalogue.Find(scenario);

    public bool IsInUse(string folder) => DataFolder.IsHeld(folder);
}
