using ActorLab.Algorithms.Released;
using ActorLab.Core;

namespace ActorLab.Algorithms.LaiYang;

public sealed partial record LaiYangDisk : IMigratedDisk
{
    public static IReadOnlyList<EarlierForm> EarlierForms => ReleasedBank.OfLaiYang;
}
