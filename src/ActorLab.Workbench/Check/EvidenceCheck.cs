using System.Collections.Concurrent;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A check in which an invariant that counts its evidence holds only if some world has any.</summary>
internal static class EvidenceCheck
{
    public static CheckResult Run(Scenario scenario, CheckOptions options)
    {
        var tested = new ConcurrentDictionary<string, bool>();
        var result = ModelChecker.Check(scenario with { Properties = [.. scenario.Properties.Select(Watched)] }, options);
        var verdicts = new List<Verdict>();
        var remarks = result.Remarks;
        foreach (var verdict in result.Verdicts)
        {
            var property = scenario.Properties.FirstOrDefault(one => one.Name == verdict.Property.Name) ?? verdict.Property;
            var kind = verdict.Kind;
            if (kind == VerdictKind.Holds && property is Property.Always { Covers: { Count: not null } covers }
                && !tested.ContainsKey(property.Name))
            {
                kind = VerdictKind.NotJudged;
                remarks = remarks.Add($"{property.Name} was not judged, because no world has any {covers.Noun}.");
            }

            verdicts.Add(verdict with { Property = property, Kind = kind });
        }

        return result with { Verdicts = [.. verdicts], Remarks = remarks };

        Property Watched(Property property) => property is not Property.Always { Covers.Count: { } count } always ? property : always with
        {
            Holds = world =>
            {
                // It counts every time: the checker demands that a property reads the same of equal worlds.
                if (count(world) > 0)
                {
                    tested.TryAdd(always.Name, true);
                }

                return always.Holds(world);
            },
        };
    }
}
