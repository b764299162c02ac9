using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

public sealed partial record TxDisk : IMigratedDisk
{
    /// <summary>Before it kept the ceiling of its timestamps.</summary>
    public static IReadOnlyList<EarlierForm> EarlierForms => [EarlierForm.ReadAs<TxDisk>("9eb37cb81f95ef2c")];
}
