using System.Diagnostics;
using NUnit.Framework;

namespace Suite.Endings;

// The ways in which a test of NUnit can end.
public sealed class Plain
{
    [DatapointSource]
    public static readonly int[] Numbers = [0, 4];

    private static readonly int[] NoRows = [];

    private static int[] ThrowingRows => throw new InvalidOperationException("no rows");

    [Test]
    public void Passes_early()
    {
        Assert.Pass();
        Assert.Fail();
    }

    [Test]
    public void Trips_Debug_Assert() => Debug.Assert(Numbers.Length == 0, "impossible");

    [Test]
    public void Expects_an_exception() => Assert.Throws<FormatException>(new Action(() => int.Parse("x")));

    [TestCase(2, ExpectedResult = 5)]
    public int Returns_a_wrong_result(int number) => number * 2;

    [Test]
    public void Has_one_wrong_of_many()
    {
        using var scope = Assert.EnterMultipleScope();
        Assert.That(Numbers, Is.Empty);
        Assert.That(NoRows, Is.Empty);
    }

    [Test]
    public void Warns() => Assert.Warn("only a warning");

    [Test]
    public void Is_inconclusive() => Assert.Inconclusive();

    [Test]
    public void Assumes_wrongly() => Assume.That(Numbers, Is.Empty);

    [Theory]
    public void Assumes_of_a_row(int number)
    {
        Assume.That(number, Is.Not.Zero);
        Assert.That(4 % number, Is.Zero);
    }

    [Theory]
    public void Assumes_wrongly_of_all_rows(int number) => Assume.That(number, Is.Negative);

    [Test]
    public void Leaves_itself_out() => Assert.Ignore("at run time");

    [Test]
    [Explicit]
    public void Is_explicit() => Assert.Fail();

    [Test]
    [Platform("Win95")]
    public void Is_for_another_platform() => Assert.Fail();

    [Test]
    [Retry(3)]
    public void Passes_when_it_is_retried() => Assert.That(TestContext.CurrentContext.CurrentRepeatCount, Is.Positive);

    [Test]
    [Repeat(3)]
    public void Is_wrong_when_it_is_repeated() => Assert.That(TestContext.CurrentContext.CurrentRepeatCount, Is.Zero);

    [Test]
    [CancelAfter(50)]
    public Task Runs_out_of_time(CancellationToken cancelled) => Task.Delay(Timeout.Infinite, cancelled);

    [Test]
    [MaxTime(1)]
    public Task Takes_too_long() => Task.Delay(50);

    [Test]
    public async void Is_async_void() => await Task.Yield();

    [TestCaseSource(nameof(NoRows))]
    public void Has_no_rows(int row) => Assert.That(row, Is.Zero);

    [TestCaseSource(nameof(ThrowingRows))]
    public void Has_rows_that_throw(int row) => Assert.That(row, Is.Zero);
}

public sealed class ThrowingSetUp
{
    [OneTimeSetUp]
    public void Begin() => throw new InvalidOperationException("in the set-up");

    [Test]
    public void Is_never_set_up()
    {
    }
}

public sealed class IgnoringSetUp
{
    [OneTimeSetUp]
    public void Begin() => Assert.Ignore("in the set-up");

    [Test]
    public void Is_left_out_by_its_set_up() => Assert.Fail();
}

public sealed class ThrowingTearDown
{
    [TearDown]
    public void End() => throw new InvalidOperationException("in the tear-down");

    [Test]
    public void Is_badly_torn_down()
    {
    }
}

public sealed class ThrowingOneTimeTearDown
{
    [OneTimeTearDown]
    public void End() => throw new InvalidOperationException("in the tear-down");

    [Test]
    public void Has_a_badly_torn_down_fixture()
    {
    }
}
