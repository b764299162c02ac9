using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The commands that change <c>partition</c> and <c>link</c>, on every host.</summary>
/// <param name="host">Gives the nodes.</param>
/// <param name="admit">Returns a new rule with its id, or throws if these nodes cannot follow it.</param>
/// <param name="ruleSeed">Gives the seed of a rule that has none.</param>
public sealed class NetworkFaultCommands(Func<IFaultHost> host, Func<LinkRule, LinkRule> admit, Func<long> ruleSeed)
{
    /// <summary>Gives the seed of a random partition that has none. In a browser it is fixed, so that a link repeats its run.</summary>
    public Func<long> PartitionSeed { get; init; } = () => 1;

    /// <summary>Gives the ids of the rules that a plan has put in force. They do not count towards the limit.</summary>
    public Func<Set<string>> PlannedRules { get; init; } = () => [];

    /// <summary>Held from reading the faults in force to replacing them, which a console's host does before it waits.</summary>
    public Lock Editing { get; init; } = new();

    public Command Heal => Cutting(PartitionSyntax.Heal, (c, nodes) => c.TextOrNull("links") is { } named
        ? ($"heal {named}", nodes.InForce.Cuts.Except(LinkText.Links(named, nodes.Ids)))
        : ("heal", []));

    public Command Clear => Injecting(LinkSyntax.Clear, (c, nodes) =>
    {
        var before = nodes.InForce.Links;
        var id = LinkSyntax.IdToClear(c, before);
        Seq<LinkRule> left = [.. before.Where(rule => id is not null && rule.Id != id)];
        var answer = Cell.Good(LinkSyntax.Cleared([.. before.Select(rule => rule.Id)], id, left.Count));
        return new($"link clear {id}".Trim(), new FaultAction.SetLinks(left), _ => c.Say(answer));
    });

    /// <inheritdoc cref="PartitionSyntax.Fixed" path="/param"/>
    public IEnumerable<Command> Partitions(string exampleGroups) =>
        PartitionSyntax.Fixed(exampleGroups).Append(PartitionSyntax.Random(PartitionSeed)).Select(PartitionOf);

    public Command Adding(LinkSyntax syntax) => Injecting(syntax.Command, (c, nodes) =>
    {
        var asked = syntax.Read(c, ruleSeed());
        var before = nodes.InForce.Links;
        if (before.Count(known => !PlannedRules().Contains(known.Id)) >= LinkRule.MostRules)
        {
            throw new CommandFailed(LinkSyntax.TooMany);
        }

        var rule = admit(asked);
        return new($"link {rule.Verb()}", new FaultAction.SetLinks(before.Add(rule)), _ => c.Line(LinkSyntax.Added(rule)));
    });

    private Command PartitionOf(PartitionSyntax shape) => Cutting(shape.Command, (c, nodes) =>
    {
        var (what, cuts) = shape.Read(c, nodes.Ids);
        return (what, c.Flag("add") ? nodes.InForce.Cuts.Union(cuts) : cuts);
    });

    private Command Cutting(Command syntax, Func<CommandContext, IFaultHost, (string, Set<Link>)> read) => Injecting(syntax, (c, nodes) =>
    {
        var (what, cuts) = read(c, nodes);
        var all = nodes.Ids.Count * (nodes.Ids.Count - 1);
        return new(what, FaultAction.Cutting(cuts), isConfirmed => c.Say(PartitionSyntax.Changed(what, cuts.Count, all, isConfirmed)));
    });

    private Command Injecting(Command syntax, Func<CommandContext, IFaultHost, NetworkChange> read) => syntax with
    {
        Handler = async (c, cancellationToken) =>
        {
            var nodes = host();
            NetworkChange change;
            Task<Injected> injecting;
            lock (Editing)
            {
                change = read(c, nodes);
                injecting = nodes.Inject(new(change.Action) { What = change.What }, cancellationToken);
            }

            var injected = await injecting.ConfigureAwait(false);
            change.Answer(injected.Unconfirmed.Count == 0);
            Injected.WarnOf(c, injected.Unconfirmed);
        },
    };

    /// <summary>What a command asks for. Its answer is told whether all nodes have confirmed it.</summary>
    private sealed record NetworkChange(string What, FaultAction Action, Action<bool> Answer);
}
