using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>
/// The lab gives a program seed nodes that work, and that would hide a list that does not. One node's list cannot show the mistake,
/// because the first seed node rightly begins with its own address. Two addresses that each come first in their own list do show it.
/// The caller keeps other threads out.
/// </summary>
internal sealed class FirstSeedJudge
{
    public const string Claim = "Only one node begins its seed nodes with its own address.";

    private const string Name = "One First Seed Node";

    private (string Host, string Address)? _first;

    /// <summary>Null unless two nodes come first. The run did not use their lists and saw no split, so it is only undecided.</summary>
    public RunFinding? Doubt { get; private set; }

    /// <param name="host">Whose seed nodes the lab has replaced.</param>
    /// <param name="told">Of the kind <see cref="AgentEventKind.FirstSeed"/>.</param>
    public void Hear(string host, AgentEvent told)
    {
        var first = _first ??= (host, told.Subject);
        if (first.Host != host && first.Address != told.Subject)
        {
            var sentence = $"{first.Host} and {host} each begin their seed nodes with their own address, so each may found a cluster. "
                + "The lab replaced those lists. Give all nodes the same first seed node, or test yours with --seed-nodes as-configured.";
            Doubt ??= new RunFinding(Name, Basis.Nodes, VerdictKind.Undecided, sentence);
        }
    }
}
