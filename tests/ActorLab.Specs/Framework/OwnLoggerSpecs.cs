using Akka.Cluster.Hosting;
using Akka.Event;
using Akka.Hosting;

namespace ActorLab.Specs;

[Trait("Tier", "CI")]
public sealed class OwnLoggerSpecs(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
{
    private static SpecOptions Options => new()
    {
        Nodes = 1,
        ConfigureAkka = (akka, _) => akka.ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory()).WithClustering(),
    };

    [Fact(Timeout = LabSpec.Limit)]
    public Task An_event_filter_hears_an_application_that_has_its_own_loggers() => RunOnAllNodesAsync(() =>
        Kit.EventFilter.Error("boom").ExpectOneAsync(() =>
        {
            Sys.Log.Error("boom");
            return Task.CompletedTask;
        }));
}
