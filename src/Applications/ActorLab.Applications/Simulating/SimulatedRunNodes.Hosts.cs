using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

// The faults of a node's host and of Redis.
internal sealed partial class SimulatedRunNodes
{
    private Dice _diskDice = World.Current.DiceFor(DiceStream.PowerLoss);

    private void StrikeHost(FaultAction.HostFault fault)
    {
        if (fault.Trouble == HostTrouble.Resets)
        {
            foreach (var name in _names.Where(name => Twins.PlaceOf(name) == fault.Node.Name))
            {
                _cluster.Network.SetResetting(name, !fault.IsOver);
            }
        }
        else if (_cluster[fault.Node] is { Process.IsDead: false } node)
        {
            if (fault.Trouble == HostTrouble.LosesPower && node.Process.Disk!.Unsynced is { } unsynced)
            {
                LoseUnsyncedData(node.Name, unsynced);
            }

            _cluster.Network.HostNamed(node.Name).Vanish();
            node.Kill();
        }
    }

    private void LoseUnsyncedData(string node, UnsyncedFiles unsynced)
    {
        if (unsynced.FindTooLarge() is { } large)
        {
            World.Current.End(new Escaped($"{node} loses power while it writes {SafeText.Shorten(large, 80)}, and the lab cannot undo "
                + $"writes to a file above {UnsyncedFiles.MaxFileMegabytes} MB: use a smaller one, or name --faults without power.loss."));
        }
        else if (unsynced.LosePower(ref _diskDice) is { Count: > 0 } files)
        {
            _cluster.Recording.Note(node, TraceKind.Note, $"{node} loses what it had not synced of {NamesOf(files)}");
        }
    }

    private static string NamesOf(List<string> files)
    {
        const int maxNamed = 3;
        var names = string.Join(", ", files.Take(maxNamed).Select(file => SafeText.Shorten(file, 80)));
        return files.Count > maxNamed ? $"{names} and {Counted.Of(files.Count - maxNamed, "other file")}" : names;
    }

    private Map<string, long> AddHitsOfHosts(Map<string, long> hits)
    {
        foreach (var place in _names.GroupBy(Twins.PlaceOf))
        {
            hits = hits.Set(NodeFacts.ResetsOf(new NodeId(place.Key)), place.Sum(name => _cluster.Network.HostNamed(name).Resets));
        }

        return hits.Set(NodeFacts.OfRedis, _cluster.Redis?.Struck ?? 0);
    }

    private void HealHosts()
    {
        _cluster.Redis?.Heal();
        foreach (var name in _names)
        {
            _cluster.Network.SetResetting(name, isResetting: false);
        }
    }
}
