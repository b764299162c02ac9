using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>Looks for the first event that tests each property. It reads a world again only if what it read last has changed.</summary>
internal sealed class EvidenceWatch
{
    private readonly SimulatedWorld _world;
    private readonly RunEvidence?[] _evidence;
    private readonly List<RunEvidence> _inTurns;
    private readonly ulong[] _reads;
    private ulong _readByAny = ulong.MaxValue;

    public EvidenceWatch(Seq<Property> properties, SimulatedWorld world)
    {
        _world = world;
        _evidence = [.. properties.Select(RunEvidence.For)];
        _inTurns = [.. _evidence.OfType<RunEvidence>().Where(evidence => evidence.ReadsTurns)];
        _reads = [.. _evidence.Select(evidence => evidence is { ReadsTurns: false } ? ulong.MaxValue : 0)];
    }

    public bool SeeksTurns => _inTurns.Count > 0;

    public bool Lacks(int property) => _evidence[property] is { IsFound: false };

    public void See(Happening turn)
    {
        foreach (var evidence in _inTurns)
        {
            evidence.See(turn);
        }

        _inTurns.RemoveAll(evidence => evidence.IsFound);
    }

    /// <param name="changed">Bits of the world's roles and observers that changed.</param>
    public void SeeWorld(ulong changed)
    {
        if ((_readByAny & changed) == 0)
        {
            return;
        }

        _readByAny = 0;
        for (var i = 0; i < _reads.Length; i++)
        {
            if ((_reads[i] & changed) != 0 && _evidence[i] is { } evidence)
            {
                _world.Read = 0;
                evidence.See(_world);
                _reads[i] = evidence.IsFound ? 0 : _world.Read;
            }

            _readByAny |= _reads[i];
        }
    }
}
