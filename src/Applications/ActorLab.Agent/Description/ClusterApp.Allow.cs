namespace ActorLab.Agent;

// What a description lets its nodes reach outside the lab.
public abstract partial class ClusterApp
{
    private readonly List<string> _allowed = [];

    /// <summary>
    /// Lets the nodes reach something outside the lab when they run as real processes, as <c>--allow</c> does. A simulation reaches nothing
    /// real, whatever is allowed here.
    /// </summary>
    /// <param name="addressOrPath">A host, a host with a port such as <c>localhost:1433</c>, or the path of a file or a folder.</param>
    protected void Allow(string addressOrPath) => _allowed.Add(addressOrPath ?? throw new ArgumentNullException(nameof(addressOrPath)));
}
