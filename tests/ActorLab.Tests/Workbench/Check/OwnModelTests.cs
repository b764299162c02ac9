using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Models;
using ActorLab.Workbench;

namespace ActorLab.Tests.Workbench;

public sealed class OwnModelTests
{
    private static readonly LockModel Mine = new(
        new ModelFamily("lock-mine", "Take turns.", "", [], _ =>
        {
            var builder = new LockBuilder("lock-mine", processes: 2);
            var turn = builder.Model.Variable("turn", 1);
            builder.Entry("wait", (s, self) => s.Await(turn[s] == self));
            builder.Exit("pass", (s, self) => turn[s] = 3 - self);
            return builder.Build();
        }),
        _ => []);

    private static readonly AlgorithmSet Known = new(() =>
        [new Algorithm("mine", "") { Models = [Mine, Mine.Family with { Name = "plain" }] }]);

    [Theory]
    [InlineData("lock-mine")]
    [InlineData("plain")]
    public void A_model_of_an_algorithm_is_listed_and_checked(string name)
    {
        Assert.Contains(name, Known.CheckNames);
        var target = CheckFamily.Find(Known, name).With(new Dictionary<string, int>(), new CheckWorld());
        Assert.Equal(VerdictKind.Violated, target.Check(new CheckOptions { StopAtViolation = false })["NoWaitForOutsiders"].Kind);
    }

    [Fact]
    public void A_lock_gets_the_last_row_of_the_table() => Assert.Equal([.. LockModel.All, Mine], Known.Locks);

    [Fact]
    public void The_name_of_a_textbook_model_is_refused() => Assert.StartsWith(
        "Two scenarios are called \"peterson\"",
        AlgorithmNames.WhyNot([new Algorithm("mine", "") { Models = [Mine.Family with { Name = "peterson" }] }], AlgorithmIndex.Reserved),
        StringComparison.Ordinal);
}
