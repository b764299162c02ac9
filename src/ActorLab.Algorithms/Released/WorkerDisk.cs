using ActorLab.Algorithms.Released;
using ActorLab.Core;

namespace ActorLab.Algorithms.Termination;

public sealed partial record WorkerDisk : IMigratedDisk
{
    public static IReadOnlyList<EarlierForm> EarlierForms => ReleasedBank.OfWorkers;
}
