using ActorLab.Algorithms.Released;
using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

public sealed partial record AccountDisk : IMigratedDisk
{
    public static IReadOnlyList<EarlierForm> EarlierForms => ReleasedBank.OfAccounts;
}
