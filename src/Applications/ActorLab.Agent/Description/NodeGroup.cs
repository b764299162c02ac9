namespace ActorLab.Agent;

/// <summary>Nodes that run the same program in the same way: see <see cref="ClusterApp.Nodes{TProgram}"/>.</summary>
public sealed class NodeGroup
{
    /// <summary>.NET looks for user secrets below the folder in this variable, on every system. No such folder exists.</summary>
    public static readonly KeyValuePair<string, string> NoUserSecrets = new("APPDATA", "/actorlab-has-no-user-secrets");

    internal NodeGroup(ProgramManifest program) => Program = program;

    internal ProgramManifest Program { get; private set; }

    /// <summary>Replaces the program's <c>akka.cluster.roles</c>.</summary>
    public NodeGroup WithRoles(params string[] roles) => With(Program with { Roles = roles });

    /// <summary>Adds to the program's command line.</summary>
    public NodeGroup WithArguments(params string[] arguments) => With(Program with { Arguments = [.. Program.Arguments, .. arguments] });

    /// <summary>Sets an environment variable of the program.</summary>
    public NodeGroup WithEnvironment(string name, string value) =>
        With(Program with { Environment = new(Program.Environment) { [name] = value } });

    /// <summary>Hides your user secrets from the program. A host reads them when its environment is Development.</summary>
    public NodeGroup WithoutUserSecrets() => WithEnvironment(NoUserSecrets.Key, NoUserSecrets.Value);

    /// <summary>Sends no operations to these nodes, such as back ends that only other nodes talk to.</summary>
    public NodeGroup WithoutClients() => With(Program with { HasClients = false });

    /// <summary>
    /// These nodes keep their names, addresses and files, as in a StatefulSet. A rolling restart stops each before it starts it again, and
    /// none is added or removed.
    /// </summary>
    public NodeGroup WithStableIdentity() => With(Program with { HasStableIdentity = true });

    private NodeGroup With(ProgramManifest program)
    {
        Program = program;
        return this;
    }
}
