namespace ActorLab.BrowserBank;

/// <summary>The nodes of a lesson run the bank, or only Akka's replicator.</summary>
public static class BankSetup
{
    public const string Replicator = "crdt";

    extension(ClusterSetup setup)
    {
        public bool HasBank => setup.Lesson != Replicator;
    }
}
