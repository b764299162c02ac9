namespace Own.Algorithm1;

/// <summary>A mutant: wrong on purpose, to show that the property can fail. It ignores its disk after a crash.</summary>
public sealed class Forgetful : Server
{
    public static readonly Mutant Mutant = Mutant.Of<Forgetful>(
        LockScenario.Family,
        "The server remembers who holds the lock across a crash.",
        [LockProperties.MutualExclusion.Name],
        arguments => LockScenario.With(new Forgetful(), arguments)) with
    {
        Simulate = new SimulatorSetting("clients=4", new FaultOptions { CrashEvery = TimeSpan.FromMilliseconds(300) }),
    };

    public override ServerState Boot(ServerDisk disk, Turn<Message> turn) => base.Boot(EmptyDisk, turn);
}
