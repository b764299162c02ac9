using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Tests.Architecture;
using ActorLab.Tests.Released;
using Xunit.Abstractions;

namespace ActorLab.Tests.Applications;

/// <summary>
/// Each mistake of the gallery has a kept, shrunk storm in <c>docs/examples/mistakes</c>, whose replay fails. With
/// <c>ACTORLAB_REWRITE=1</c>, the storm is searched and shrunk anew.
/// </summary>
public sealed class GalleryTests(ITestOutputHelper output)
{
    private const int MaxSeeds = 100;

    private static readonly TimeSpan ShrinkTime = TimeSpan.FromSeconds(45);
    private static readonly string Examples = Path.Combine(Repository.Root, "docs", "examples");

    private static readonly Dictionary<string, Recipe> Recipes = new()
    {
        ["ReplyBeforePersist"] = new("shop.cs", "crash.write=5s", 10),
        ["TellAsReliable"] = new("shop.cs", "crash=5s", 15),
        ["RetryWithoutId"] = new("shop.cs", "journal.slow=3s", 15),
        ["AutoDown"] = new("shop.cs", "partition.isolate=10s", 30),
        ["LocalJournal"] = new("shop.cs", "crash=5s", 15),
        ["NoBackoff"] = new("shop.cs", "journal.fail=1s", 10),
        ["DefaultReplayFilter"] = new("shop.cs", "stop=10s", 50),
        ["SelfAsFirstSeed"] = new("shop.cs", "none", 5) { KeepsSeeds = true },
        ["HashCodeShard"] = new("shop.cs", "none", 5) { Rate = 8 },
        ["PoisonPill"] = new("shop-calm.cs", "none", 10) { Rate = 8 },
        ["StopsItself"] = new("shop-calm.cs", "none", 10) { Rate = 8 },
        ["SenderInCallback"] = new("shop-calm.cs", "none", 10) { Rate = 8 },
        ["LastWriterWins"] = new("shop-calm.cs", "none", 10) { Rate = 8 },
        ["ChargedTwice"] = new("shop-payments.cs", "service.lost=3s", 10),
        ["NoConcurrencyToken"] = new("shop-database.cs", "database.slow=3s", 6) { Rate = 12, UsesPostgres = true },
        ["RetryAfterCommit"] = new("shop-database.cs", "database.lost=2s", 6) { Rate = 8, UsesPostgres = true },
        ["IdAfterLast"] = new("shop-database.cs", "database.late=2s", 6) { Rate = 12, UsesPostgres = true },
        ["OffsetApart"] = new("shop-database.cs", "database.lost=2s,database.break=2s", 8) { Rate = 8, UsesPostgres = true },
        ["NoOutbox"] = new("shop-database.cs", "database.lost=2s,crash=5s", 8) { Rate = 8, UsesPostgres = true },
        ["TrustsTagQuery"] = new("shop-tags.cs", "database.stuck=8s", 25) { Rate = 2, UsesPostgres = true },
        ["StaleCache"] = new("depot.cs#PriceTest", "none", 10) { Rate = 4 },
        ["LeaseRanOut"] = new("depot.cs#StockTest", "redis.slow=3s", 10) { Rate = 2 },
        ["RetryAfterReset"] = new("depot.cs#DeliveryTest", "reset=1s", 3) { Rate = 1 },
        ["RenameBeforeSync"] = new("depot.cs#ShelfTest", "power.loss=5s", 10),
        ["ErrorEndsStream"] = new("depot.cs#BoardTest", "reset=3s", 10),
    };

    /// <summary>What the story of each mistake must name: its line, or the nearest that has done anything.</summary>
    private static readonly Dictionary<string, string> Leads = new()
    {
        ["ReplyBeforePersist"] = "Basket.cs:41",
        ["TellAsReliable"] = "Baskets.cs:19",
        ["RetryWithoutId"] = "Baskets.cs:30",
        ["AutoDown"] = "ShopSetup.cs:43",
        ["LocalJournal"] = "ShopSetup.cs:48",
        ["NoBackoff"] = "ShopSetup.cs:65",
        ["DefaultReplayFilter"] = "ShopSetup.cs:52",
        ["SelfAsFirstSeed"] = "ShopSetup.cs:38",
        ["HashCodeShard"] = "ShardId",
        ["PoisonPill"] = "Basket.cs:68",
        ["StopsItself"] = "Basket.cs:64",
        ["SenderInCallback"] = "Quotes.cs:15",
        ["LastWriterWins"] = "Prices.cs:24",
        ["ChargedTwice"] = "Payments.cs:19",
        ["NoConcurrencyToken"] = "Stock.cs:22",
        ["RetryAfterCommit"] = "Points.cs:21",
        ["IdAfterLast"] = "Reviews.cs:30",
        ["OffsetApart"] = "Sales.cs:37",
        ["NoOutbox"] = "Parcels.cs:19",
        ["TrustsTagQuery"] = "Sales.cs:22",
        ["StaleCache"] = "Prices.cs:18",
        ["LeaseRanOut"] = "Stock.cs:29",
        ["RetryAfterReset"] = "Deliveries.cs:23",
        ["RenameBeforeSync"] = "Shelf.cs:27",
        ["ErrorEndsStream"] = "Board.cs:40",
    };

    public static TheoryData<string> OfTheCluster => [.. Recipes.Keys.Where(name => !Recipes[name].UsesPostgres)];

    public static TheoryData<string> OfTheDatabase => [.. Recipes.Keys.Where(name => Recipes[name].UsesPostgres)];

    [Fact]
    public void Every_mistake_has_its_file()
    {
        string[] programs = ["Shop", "Depot"];
        var declared = programs.SelectMany(program => File.ReadLines(Path.Combine(Examples, program, "Mistake.cs")))
            .Where(line => line.EndsWith(',')).Select(line => line.Trim(' ', ',')).Except(["None"]);
        Assert.Equal(declared.Order(), Recipes.Keys.Order());
        Assert.All(Recipes.Keys, name => Assert.Equal(name, StormFile.Load(FileOf(name)).App.Environment["MISTAKE"]));
    }

    [Theory]
    [MemberData(nameof(OfTheCluster))]
    [Trait("Tier", "Weekly")]
    public Task Its_replay_fails(string mistake) => Check(mistake);

    [PostgresTheory]
    [MemberData(nameof(OfTheDatabase))]
    [Trait("Tier", "Weekly")]
    public Task So_does_one_with_PostgreSQL(string mistake) => Check(mistake);

    private static string FileOf(string mistake) => Path.Combine(Examples, "mistakes", mistake, StormFile.Name);

    private async Task Check(string mistake)
    {
        if (Environment.GetEnvironmentVariable("ACTORLAB_REWRITE") == "1")
        {
            await Rewrite(mistake, Recipes[mistake]);
            return;
        }

        var folder = Directory.CreateTempSubdirectory("actorlab-test-");
        try
        {
            // After a change to the lab or to .NET, the same storm may need another schedule.
            var (exit, text) = await Replay(mistake, schedules: 1, folder.FullName);
            if (exit == 0)
            {
                (exit, text) = await Replay(mistake, schedules: 10, folder.FullName);
            }

            Assert.True(exit == 1, $"The replay ended with {exit}:\n{text}");
            Assert.Contains(Leads[mistake], text, StringComparison.Ordinal);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task<(int Exit, string Text)> Replay(string mistake, int schedules, string folder)
    {
        var start = OwnProgram.StartInfo("replay", FileOf(mistake), $"--schedules={schedules}");
        start.WorkingDirectory = folder;
        var (exit, text, _) = await Said.By(start, TimeSpan.FromMinutes(20));
        output.WriteLine(text);
        return (exit, text);
    }

    private async Task Rewrite(string mistake, Recipe recipe)
    {
        var app = new AppRequest([Path.Combine(Examples, recipe.Description)])
        {
            Environment = new Dictionary<string, string> { ["MISTAKE"] = mistake },
            KeepsSeeds = recipe.KeepsSeeds,
            UsesPostgres = recipe.UsesPostgres,
        };
        var options = new StormOptions(recipe.Faults) { Time = TimeSpan.FromSeconds(recipe.Seconds), Rate = recipe.Rate };
        using var launcher = await WorkerLauncher.Prepare(app, null, output.WriteLine, default);
        using var pool = new WorkerPool(launcher);
        var (storm, record) = await FindAndShrink(pool, options);
        var folder = Directory.CreateDirectory(Path.GetDirectoryName(FileOf(mistake))!).FullName;
        StormFile.Save(record with { Folder = folder }, new ClusterRequest(app, options, 1, 1, folder), storm);
        output.WriteLine($"{mistake}: {storm.Size()}. {record.Failure}: {record.Sentence}");
    }

    private static async Task<(Storm Storm, TestRecord Record)> FindAndShrink(WorkerPool pool, StormOptions options)
    {
        var seed = 0;
        StormOutcome found;
        do
        {
            Assert.True(++seed <= MaxSeeds, $"None of {MaxSeeds} seeds fails.");
            found = await pool.Do(new StormJob(seed, options), default);
        }
        while (found.Record.Verdict != VerdictKind.Violated);

        var sameStrategy = options with { Schedules = new(options.Schedules.SchedulingOf(seed).Strategy) };
        var shrinker = new StormShrinker(found.Storm!, found.Record, Run, _ => { })
        {
            Nodes = pool.Source.Application.Nodes.Count,
            MinNodes = pool.Source.Application.FewestNodes(),
            KeyOf = new AppWorkload(pool.Source.Application).KeyOf,
        };
        using var over = new CancellationTokenSource(ShrinkTime);
        var smallest = await shrinker.Shrink(over.Token);
        return (smallest, await Run(smallest));

        async Task<TestRecord> Run(Storm storm) =>
            (await pool.Do(new StormJob(storm.Seed, sameStrategy) { Storm = storm }, default)).Record;
    }

    /// <summary>How a mistake's storm is found: with only the faults that bring it out.</summary>
    private sealed record Recipe(string Description, string Faults, int Seconds)
    {
        public int? Rate { get; init; }

        public bool KeepsSeeds { get; init; }

        public bool UsesPostgres { get; init; }
    }

    private sealed class PostgresTheoryAttribute : TheoryAttribute
    {
        public PostgresTheoryAttribute() => Skip = PostgresPrograms.Folder is null ? PostgresPrograms.Missing : null;
    }
}
