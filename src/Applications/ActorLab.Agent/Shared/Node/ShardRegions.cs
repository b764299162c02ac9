using Akka.Actor;

namespace ActorLab.Agent;

internal static class ShardRegions
{
    private static readonly TimeSpan AskLimit = TimeSpan.FromSeconds(1);

    /// <summary>Whether each region of this node says that it has registered with its coordinator, and so can be given shards.</summary>
    public static async Task<bool> AreRegistered(ExtendedActorSystem system)
    {
        var asked = ActorTree.HostingRegions(system).Select(region => region.Ask(AkkaInternals.RegionQuestion.Get<object>(null), AskLimit));
        try
        {
            var answers = await Task.WhenAll(asked).ConfigureAwait(false);
            return answers.All(AkkaInternals.RegionIsRegistered.Get<bool>);
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }
}
