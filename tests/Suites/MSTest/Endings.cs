using System.Diagnostics;

#pragma warning disable MSTEST0003, MSTEST0032, MSTEST0045 // wrong tests are examples here

namespace Suite.Endings;

// The ways in which a test of MSTest can end.
[TestClass]
public sealed class Plain
{
    public static IEnumerable<object[]> NoRows => [];

    public static IEnumerable<object[]> ThrowingRows => throw new InvalidOperationException("no rows");

    public TestContext TestContext { get; set; } = null!;

    [TestMethod]
    public void Trips_Debug_Assert() => Debug.Assert(NoRows.Any(), "impossible");

    [TestMethod]
    public void Expects_an_exception() => Assert.ThrowsExactly<FormatException>(() => int.Parse("x"));

    [TestMethod]
    public void Is_inconclusive() => Assert.Inconclusive();

    [TestMethod]
    [OSCondition(OperatingSystems.FreeBSD)]
    public void Is_for_another_platform() => Assert.Fail();

    [TestMethod]
    [Retry(2)]
    public void Passes_when_it_is_retried() => Assert.IsGreaterThan(1, TestContext.TestRunCount);

    [TestMethod]
    [Timeout(50)]
    public Task Runs_out_of_time() => new TaskCompletionSource().Task;

    [TestMethod]
    [Timeout(50, CooperativeCancellation = true)]
    public Task Is_cancelled_in_time() => Task.Delay(Timeout.Infinite, TestContext.CancellationToken);

    [TestMethod]
    [DynamicData(nameof(NoRows))]
    public void Has_no_rows(int row) => Assert.AreEqual(0, row);

    [TestMethod]
    [DynamicData(nameof(ThrowingRows))]
    public void Has_rows_that_throw(int row) => Assert.AreEqual(0, row);

    [TestMethod(UnfoldingStrategy = TestDataSourceUnfoldingStrategy.Fold)]
    [DataRow(0)]
    [DataRow(1)]
    public void Has_a_wrong_row_that_is_not_listed(int row) => Assert.AreEqual(0, row);

    [TestMethod]
    [DataRow(0)]
    [DataRow(1, IgnoreMessage = "one row")]
    public void Has_a_row_left_out(int row) => Assert.AreEqual(0, row);
}

[TestClass]
public sealed class ThrowingSetUp
{
    [ClassInitialize]
    public static void Begin(TestContext _) => throw new InvalidOperationException("in the set-up");

    [TestMethod]
    public void Is_never_set_up()
    {
    }
}

[TestClass]
public sealed class ThrowingDispose : IDisposable
{
    [TestMethod]
    public void Is_badly_disposed()
    {
    }

    public void Dispose() => throw new InvalidOperationException("in Dispose");
}

[TestClass]
public sealed class ThrowingClassCleanup
{
    [ClassCleanup]
    public static void End() => throw new InvalidOperationException("in the clean-up");

    [TestMethod]
    public void Has_a_badly_cleaned_up_class()
    {
    }
}
