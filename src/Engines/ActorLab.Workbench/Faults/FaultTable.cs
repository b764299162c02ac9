using ActorLab.Core;
using ActorLab.Simulation;
using static ActorLab.Core.FaultAction;
using static ActorLab.Workbench.FaultHosts;

namespace ActorLab.Workbench;

/// <summary>
/// Every fault, once. The parser of <c>--faults</c>, the check of fault plans, storms, the help and the manual all read this table.
/// Storms go through it in order, so moving an entry changes the storm of every seed.
/// </summary>
public static class FaultTable
{
    public const string ClockName = "clock";
    public const string AimedName = "aimed";
    public const string WideName = "wide";
    public const string NeedsOwnPostgres =
        "needs the lab's own PostgreSQL: use --store postgres with lab simulate, or with lab test while ACTORLAB_POSTGRES is not set.";

    private const string OnlyPackets = "the links of an application only delay or drop packets";
    private const string NoDisks = "only the simulated disks of roles can be damaged";
    private const string NoJournal = "only an application has a journal";
    public const string NoDatabase = "only an application has a database";
    private const string NoServices = "only a simulated application has the services of its description";

    public static IReadOnlyList<Fault> All { get; } =
    [
        OfMessages("drop", Everywhere, "messages vanish", usual => usual.Drop, (faults, rate) => faults with { Drop = rate }),
        OfMessages(
            "duplicate", Roles | ProgramProcesses, "messages arrive twice",
            usual => usual.Duplicate, (faults, rate) => faults with { Duplicate = rate }),
        OfMessages(
            "reorder", Roles | ProgramProcesses, "messages overtake",
            usual => usual.Reorder, (faults, rate) => faults with { Reorder = rate }),
        OfMessages(
            "corrupt", Roles | ProgramProcesses, "messages change on the way, and are thrown away",
            usual => usual.Corrupt, (faults, rate) => faults with { Corrupt = rate }),
        Delay("delay", "messages are delayed by up to this much; long delays are rare", hasTail: true) with { NotInAll = Apps },
        Delay("delay.uniform", "the same, all delays equally likely", hasTail: false) with { NotInAll = Everywhere },

        WithTime(
            "partition", Everywhere, "links are cut, in any shape", usual => usual.PartitionEvery,
            (faults, every) => faults with { PartitionEvery = every, Shapes = FaultOptions.All.Shapes })
            with { StormWeight = 3, MaelstromName = "partition" },
        Shape("partition.split", PartitionShape.Split, "two groups"),
        Shape("partition.isolate", PartitionShape.Isolate, "one node is isolated") with { StormWeight = 3 },
        Shape("partition.ring", PartitionShape.MajorityRing, "each node hears a different majority"),
        Shape("partition.bridge", PartitionShape.Bridge, "two halves, and a node between"),
        Shape("partition.one-way", PartitionShape.OneWay, "one direction of one link"),
        Shape("partition.flapping", PartitionShape.Flapping, "one node is repeatedly cut off and reconnected"),

        WithTime(
            "crash", Everywhere, "a node crashes and restarts",
            usual => usual.CrashEvery, (faults, every) => faults with { CrashEvery = every })
            with { NeedsCrashes = true, StormWeight = 2, MaelstromName = "kill" },
        WithProbability(
            "power", Everywhere, "this share of crashes hits all nodes at once", _ => 1, (faults, rate) => faults with { PowerCut = rate })
            with { NeedsCrashes = true, NotInAll = SimulatedApplication },
        Episodes(
            "stop", Apps, "a node is asked to end, as by SIGTERM, and is started again",
            (node, _, usual) => new(new Stop(node), new Restart(node), usual.Downtime))
            with { Owns = action => action is Stop, WhyNotElsewhere = "only an application stops gracefully" },
        WithTime(
            "pause", Everywhere, "a node pauses and resumes",
            usual => usual.PauseEvery, (faults, every) => faults with { PauseEvery = every })
            with { StormWeight = 1, MaelstromName = "pause" },
        WithTime(
            "slow", Everywhere, "a node's messages take longer",
            usual => usual.SlowEvery, (faults, every) => faults with { SlowEvery = every })
            with { StormWeight = 1 },

        OfDisks(
            "disk", "crashes tear the record that is being written, and rot the disk of a minority",
            usual => usual.TornRecord, (faults, rate) => faults with { TornRecord = rate, BitRot = FaultOptions.All.BitRot }),
        OfDisks(
            "disk.torn", "crashes tear the record that is being written",
            usual => usual.TornRecord, (faults, rate) => faults with { TornRecord = rate }),
        OfDisks(
            "disk.rot", "bits of a disk flip, and the node stays down",
            usual => usual.BitRot, (faults, rate) => faults with { BitRot = rate })
            with { Owns = action => action is BitRot or Repair },
        OfDisks(
            "disk.lying", "crashes lose acknowledged writes; not included in all, because no algorithm here survives it",
            _ => 0.2, (faults, rate) => faults with { DiskLies = rate })
            with { NotInAll = Everywhere },

        new("journal", Apps, "both of the next two")
        {
            RateKind = RateKind.Time,
            StandsFor = ["journal.slow", "journal.fail"],
            Owns = action => action is Journal,
            WhyNotElsewhere = NoJournal,
        },
        Episodes(
            "journal.slow", Apps, "one node's writes are acknowledged up to 2.7 s late",
            (node, random, _) => new(
                new Journal(node, TimeSpan.FromMilliseconds(random.Between(200, 2_700))), new Journal(node), Wait.Millis(1_000, 5_000)))
            with { MayOverlap = true, NeedsJournal = true, WhyNotElsewhere = NoJournal },
        Episodes(
            "journal.fail", Apps, "one node's writes and recoveries fail",
            (node, _, _) => new(new Journal(node, Fails: true), new Journal(node), Wait.Millis(1_000, 5_000)))
            with { MayOverlap = true, NeedsJournal = true, WhyNotElsewhere = NoJournal },
        Episodes(
            "crash.write", Apps, "a node is killed at a write: before it is stored, or before it is acknowledged",
            (node, random, _) => new(new CrashAtWrite(node, IsStored: random.Next(3) == 0), new Restart(node), Wait.Millis(2_000, 5_000)))
            with { Owns = action => action is CrashAtWrite, NeedsJournal = true, WhyNotElsewhere = NoJournal },

        new("service", SimulatedApplication, "all of the next three")
        {
            RateKind = RateKind.Time,
            StandsFor = ["service.slow", "service.down", "service.lost"],
            Owns = action => action is Service,
            WhyNotElsewhere = NoServices,
        },
        OfServices(
            "service.slow", "a service of the description answers up to 5 s late",
            (host, random) => new(host, TimeSpan.FromMilliseconds(random.Between(200, 5_000)))),
        OfServices("service.down", "a service refuses connections", (host, _) => new(host, IsDown: true)),
        OfServices("service.lost", "a service does the work, and its answer is lost", (host, _) => new(host, LosesAnswers: true)),

        new("database", Apps, "all of the next six, which need --store postgres")
        {
            RateKind = RateKind.Time,
            StandsFor = ["database.slow", "database.late", "database.cut", "database.restart", "database.break", "database.lost"],
            Owns = action => action is Database,
            WhyNotElsewhere = NoDatabase,
        },
        OfDatabase("database.slow", "requests reach the database up to 1 s late", DatabaseTrouble.Slow, maxDelayMillis: 1_000),
        OfDatabase("database.late", "commits reach the database up to 3 s late", DatabaseTrouble.LateCommit, maxDelayMillis: 3_000),
        OfDatabase("database.cut", "the database is cut off from one node or from all", DatabaseTrouble.Cut),
        OfDatabase("database.restart", "the database ends all sessions, and refuses new ones for a while", DatabaseTrouble.Restart),
        OfDatabase("database.break", "connections break inside transactions", DatabaseTrouble.BrokenTransaction),
        OfDatabase("database.lost", "commits succeed, and their answers are lost", DatabaseTrouble.LostAnswer),

        WithTime(
            ClockName, Roles | SimulatedApplication, "the nodes' clocks are wrong",
            usual => usual.ClockEvery, (faults, every) => faults with { ClockEvery = every })
            with { Owns = action => action is Clock, WhyNotElsewhere = "they share this machine's clock" },
        new(AimedName, SimulatedApplication,
            "heals, kills or partitions just as the resolver decides, a member changes or a singleton starts"),
        .. WideFaults.All,
        .. MachineFaults.All,
        new(WideName, SimulatedApplication, "all, and also deployments and the faults of plug-ins, hosts and Redis; the default"),
    ];

    public static IEnumerable<Fault> Of(FaultHosts hosts) => All.Where(fault => (fault.Hosts & hosts) != None);

    public static Fault? Find(string name) => All.FirstOrDefault(fault => fault.Name == name);

    private static Fault WithProbability(
        string name, FaultHosts hosts, string help, Func<FaultOptions, double> byDefault, Func<FaultOptions, double, FaultOptions> set) =>
        new(name, hosts, help)
        {
            RateKind = RateKind.Probability,
            DefaultRate = usual => new(Probability: byDefault(usual)),
            Enable = (faults, rate) => set(faults, rate.Probability),
        };

    private static Fault WithTime(
        string name, FaultHosts hosts, string help,
        Func<FaultOptions, TimeSpan> byDefault, Func<FaultOptions, TimeSpan, FaultOptions> set) =>
        new(name, hosts, help)
        {
            RateKind = RateKind.Time,
            DefaultRate = usual => new(Time: byDefault(usual)),
            Enable = (faults, rate) => set(faults, rate.Time),
        };

    /// <summary>A fault that holds one node for a while. Any host can have one but the simulator of roles, which draws no plan.</summary>
    public static Fault Episodes(string name, FaultHosts hosts, string help, DrawEpisode draw) =>
        new(name, hosts, help)
        {
            RateKind = RateKind.Time,
            DefaultRate = usual => new(Time: usual.CrashEvery / 6),
            StormWeight = 1,
            Episode = draw,
        };

    private static Fault OfServices(string name, string help, Func<string, RandomStream, Service> draw)
    {
        var fault = Episodes(
            name, SimulatedApplication, help,
            (host, random, _) => new(draw(host.Name, random), new Service(host.Name), Wait.Millis(500, 5_000)));
        return fault with { StrikesServices = true, WhyNotElsewhere = NoServices };
    }

    /// <summary>Half of the episodes strike one node, and the others all. A restart always strikes all.</summary>
    private static Fault OfDatabase(string name, string help, DatabaseTrouble trouble, int maxDelayMillis = 0)
    {
        var fault = Episodes(name, Apps, help, (node, random, _) =>
        {
            var whom = trouble == DatabaseTrouble.Restart || random.Next(2) == 0 ? default(NodeId?) : node;
            var delay = TimeSpan.FromMilliseconds(random.Between(maxDelayMillis / 10, maxDelayMillis));
            return new(new Database(trouble, whom, delay), new Database(trouble, whom, IsOver: true), Wait.Millis(500, 5_000));
        });
        return fault with { NeedsDatabase = true, WhyNotElsewhere = NoDatabase };
    }

    private static Fault OfMessages(
        string name, FaultHosts hosts, string help,
        Func<MessageFaults, double> byDefault, Func<MessageFaults, double, MessageFaults> set)
    {
        var fault = WithProbability(
            name, hosts, help, usual => byDefault(usual.Messages), (faults, rate) => faults with { Messages = set(faults.Messages, rate) });
        return fault with { NotInAll = Apps, WhyNotElsewhere = OnlyPackets };
    }

    private static Fault OfDisks(
        string name, string help, Func<FaultOptions, double> byDefault, Func<FaultOptions, double, FaultOptions> set) =>
        WithProbability(name, SimulatedRoles, help, byDefault, set) with { NeedsCrashes = true, WhyNotElsewhere = NoDisks };

    private static Fault Delay(string name, string help, bool hasTail) =>
        WithTime(name, Everywhere, help, _ => TimeSpan.FromMilliseconds(10), (faults, max) => faults with
        {
            Messages = faults.Messages with { Delay = new MessageDelay(Wait.Micros(0, (long)max.TotalMicroseconds), hasTail) },
        });

    /// <summary>The first shape that is named replaces "any shape", and further ones are added to it.</summary>
    private static Fault Shape(string name, PartitionShape shape, string help) =>
        WithTime(name, Everywhere, help, usual => usual.PartitionEvery, (faults, every) =>
        {
            var hasNamedShapes = faults.PartitionEvery > TimeSpan.Zero && faults.Shapes.Count < FaultOptions.All.Shapes.Count;
            return faults with { PartitionEvery = every, Shapes = hasNamedShapes ? faults.Shapes.Add(shape) : [shape] };
        });
}
