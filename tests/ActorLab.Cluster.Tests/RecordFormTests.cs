using MemoryPack;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster.Tests;

public sealed partial class RecordFormTests
{
    [Fact]
    public void A_form_tells_names_types_and_order_down_to_the_last_member()
    {
        Assert.Equal("{Term Int64, Votes Int64, By {Name String}?}", FormText.Of(typeof(Ballot)));
        Assert.Equal("Seq<(0 Leaf {} | 3 Node {Color Int32[0 Red, 4 Blue], Children Seq<^0>})>", FormText.Of(typeof(Seq<Tree>)));
    }

    [Fact]
    public void Two_fields_that_change_places_make_another_form_and_a_copy_under_another_name_does_not()
    {
        Assert.NotEqual(FormText.Of(typeof(Ballot)), FormText.Of(typeof(Swapped)));
        Assert.Equal(FormText.Of(typeof(Ballot)), FormText.Of(typeof(BallotOfOld)));
    }

    [Fact]
    public void What_an_earlier_version_stored_is_converted_and_what_none_did_is_refused()
    {
        var was = new RecordForm(typeof(BallotOfOld), null, []).Id;
        var now = new RecordForm(typeof(Swapped), null, [EarlierForm.Of((BallotOfOld old) => new Swapped(old.Votes, old.Term, old.By))]);
        var stored = MemoryPackSerializer.Serialize(new BallotOfOld(7, 2, new NodeId("n1")));
        Assert.Equal(new Swapped(2, 7, new NodeId("n1")), MemoryPackSerializer.Deserialize<Swapped>(now.Read(was, stored)));
        Assert.True(now.Read(now.Id, stored) == stored);

        var strange = Assert.Throws<UnknownForm>(() => new RecordForm(typeof(Swapped), null, []).Read(was, stored).Length);
        Assert.Contains($"Swapped in the form {was}, and this version reads the form {now.Id}", strange.Message, StringComparison.Ordinal);
        Assert.True(new RecordForm(typeof(Swapped), null, [EarlierForm.ReadAs<Swapped>(was)]).Read(was, stored).SequenceEqual(stored));
    }

    [Fact]
    public void Data_without_a_form_have_that_of_the_release_and_are_refused_when_that_is_no_longer_known()
    {
        var released = new RecordForm(typeof(BallotOfOld), null, []).Id;
        Assert.Throws<UnknownForm>(() => new RecordForm(typeof(Swapped), released, []).Read(null, [1]).Length);
        Assert.Equal(1, new RecordForm(typeof(Swapped), null, []).Read(null, [1]).Length);
    }

    /// <summary>Both stand for a disk whose fields were in another order when it was written: nothing else of it is wrong.</summary>
    [Theory]
    [InlineData("journal", "disk1")]
    [InlineData("snapshot", "checkpoint1")]
    public async Task A_role_does_not_start_on_records_of_another_form_and_says_what_to_do(string table, string kind)
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string> { ["actorlab.journal.checkpoint-rows"] = "5" };
        await Run(cluster => Assert.Empty(cluster.State("n1").Disk.Kept), puts: 7);
        await Run(cluster => Assert.Equal(7, cluster.State("n1").Disk.Kept.Count), puts: 0);

        Change($"UPDATE {table} SET manifest = '{kind}'");
        await Run(cluster => Assert.Equal(7, cluster.State("n1").Disk.Kept.Count), puts: 0);

        Change($"UPDATE {table} SET manifest = '{kind}:0123456789abcdef'");
        await Run(
            cluster =>
            {
                var role = cluster["n1"].Toy().Role(ToyRole.Name)!;
                Assert.True(role.Damaged);
                Assert.Contains("in the form 0123456789abcdef, and this version reads", role.HaltReason, StringComparison.Ordinal);
                Assert.EndsWith("Run the version that wrote it, or start over with lab up --fresh.", role.HaltReason, StringComparison.Ordinal);
            },
            puts: 0);

        async Task Run(Action<ToyCluster> look, int puts)
        {
            await using var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
            look(cluster);
            for (var i = 0; i < puts; i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            if (puts > 0)
            {
                await Eventually.True(() => (long)Change("SELECT count(*) FROM snapshot")! == 1, "a checkpoint is there");
            }
        }

        object? Change(string sql)
        {
            using var connection = new SqliteConnection($"Data Source={Path.Combine(folder.Path, "n1", SqliteStore.FileName)}");
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = sql;
            return command.ExecuteScalar();
        }
    }

    [MemoryPackable]
    public sealed partial record Ballot(long Term, long Votes, NodeId? By)
    {
        [MemoryPackIgnore]
        public long Sum => Term + Votes;
    }

    [MemoryPackable]
    public sealed partial record BallotOfOld(long Term, long Votes, NodeId? By);

    [MemoryPackable]
    public sealed partial record Swapped(long Votes, long Term, NodeId? By);
}

public enum Color
{
    Red,
    Blue = 4,
}

[MemoryPackable]
[MemoryPackUnion(3, typeof(Node))]
[MemoryPackUnion(0, typeof(Leaf))]
public abstract partial record Tree
{
    [MemoryPackable]
    public sealed partial record Leaf : Tree;

    [MemoryPackable]
    public sealed partial record Node(Color Color, Seq<Tree> Children) : Tree;
}
