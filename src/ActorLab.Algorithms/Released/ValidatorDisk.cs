using ActorLab.Core;

namespace ActorLab.Algorithms.Casper;

public sealed partial record ValidatorDisk : IMigratedDisk
{
    /// <summary>Before it kept the orders of users.</summary>
    public static IReadOnlyList<EarlierForm> EarlierForms => [EarlierForm.ReadAs<ValidatorDisk>("b330065d01f78d12")];
}
