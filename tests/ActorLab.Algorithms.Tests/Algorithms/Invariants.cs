using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests;

internal static class Invariants
{
    /// <summary>Asserts that exactly the named invariants were not checked, and that all others hold.</summary>
    public static void HoldExceptUntested(CheckResult result, params string[] untested) => Assert.Equal(
        untested.Select(name => (name, VerdictKind.NotJudged)),
        result.Verdicts.Where(verdict => verdict is { Property: Property.Always, Kind: not VerdictKind.Holds })
            .Select(verdict => (verdict.Property.Name, verdict.Kind)));
}
