using NUnit.Framework;

namespace Suite;

public sealed class Tasks
{
    private List<int> _order = null!;

    [SetUp]
    public void Begin() => _order = [];

    [TestCase(1_000)]
    [TestCase(0)]
    [Category("Order")]
    public async Task The_later_comes_later(int millis)
    {
        await Task.WhenAll(Task.Run(() => _order.Add(1)), Task.Run(() => Add(2, millis)));
        Assert.That(_order, Is.Ordered);
    }

    [Test]
    [Ignore("It shows a skip.")]
    public void Is_skipped() => Assert.Fail();

    [Test]
    public void Fails() => Assert.That(_order, Is.Not.Empty);

    [Test]
    [Category("Order")]
    public async Task Trusts_an_assumption()
    {
        await Task.WhenAll(Task.Run(() => _order.Add(1)), Task.Run(() => _order.Add(2)));
        Assume.That(_order, Is.Ordered);
    }

    private async Task Add(int number, int millis)
    {
        await Task.Delay(millis);
        _order.Add(number);
    }
}
