using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

public sealed partial record MinerDisk : IMigratedDisk
{
    /// <summary>Before it kept whether a user paused it.</summary>
    public static IReadOnlyList<EarlierForm> EarlierForms => [EarlierForm.ReadAs<MinerDisk>("a099dce58ba1c3a0")];
}
