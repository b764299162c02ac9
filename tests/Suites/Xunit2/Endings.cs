using System.Diagnostics;
using Xunit;

namespace Suite.Endings;

// The ways in which a test of xunit can end. The project for xunit 3 has this file too.
public sealed class Plain
{
    public static TheoryData<int> NoRows => [];

    public static TheoryData<int> ThrowingRows => throw new InvalidOperationException("no rows");

    public static TheoryData<object> OpaqueRows => [new object(), new Uri("http://example")];

    [Fact]
    public void Passes() => Debug.Assert(Environment.ProcessorCount > 0);

    [Fact]
    public void Trips_Debug_Assert() => Debug.Assert(Environment.ProcessorCount < 0, "impossible");

    [Fact]
    public Task Trips_Trace_Assert_in_a_task() => Task.Run(() => Trace.Assert(Environment.ProcessorCount < 0));

    [Fact]
    public void Expects_Debug_Fail() => Assert.ThrowsAny<Exception>(() => Debug.Fail("expected"));

    [Fact]
    public Task Expects_an_exception() => Assert.ThrowsAsync<TimeoutException>(() => Task.FromException(new TimeoutException()));

    [Fact]
    public void Has_one_wrong_of_many() => Assert.Multiple(() => Assert.Empty(NoRows), () => Assert.NotEmpty(NoRows));

    [Fact]
    public Task Is_cancelled() => Task.FromCanceled(new CancellationToken(canceled: true));

    [Fact(Timeout = 50)]
    public Task Runs_out_of_time() => new TaskCompletionSource().Task;

    [Fact(Skip = "always")]
    public void Is_left_out() => Assert.Fail();

    [Fact]
    public async void Is_async_void()
    {
        await Task.Yield();
        Assert.Fail("after an await");
    }

    [Fact]
    public void Leaves_an_exception_unobserved()
    {
        _ = Task.FromException(new InvalidOperationException());
        GC.Collect();
        GC.WaitForPendingFinalizers();
    }

    [Theory]
    [MemberData(nameof(NoRows))]
    public void Has_no_rows(int row) => Assert.Equal(0, row);

    [Theory]
    [MemberData(nameof(ThrowingRows))]
    public void Has_rows_that_throw(int row) => Assert.Equal(0, row);

    [Theory]
    [MemberData(nameof(OpaqueRows))]
    public void Has_a_wrong_row_that_cannot_be_listed(object row) => Assert.IsNotType<Uri>(row);
}

public sealed class ThrowingConstructor
{
    public ThrowingConstructor() => throw new InvalidOperationException("in the constructor");

    [Fact]
    public void Is_never_made()
    {
    }
}

public sealed class ThrowingDispose : IDisposable
{
    [Fact]
    public void Is_badly_disposed()
    {
    }

    public void Dispose() => throw new InvalidOperationException("in Dispose");
}

public sealed class ThrowingFixture : IClassFixture<ThrowingConstructor>
{
    [Fact]
    public void Has_no_fixture()
    {
    }
}

public sealed class ThrowingFixtureDispose : IClassFixture<ThrowingDispose>
{
    [Fact]
    public void Has_a_badly_disposed_fixture()
    {
    }
}
