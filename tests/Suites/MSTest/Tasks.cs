[assembly: Parallelize]

namespace Suite;

[TestClass]
public sealed class Tasks
{
    private List<int> _order = null!;

    [TestInitialize]
    public void Begin() => _order = [];

    [TestMethod]
    [DataRow(1_000)]
    [DataRow(0)]
    [TestCategory("Order")]
    public async Task The_later_comes_later(int millis)
    {
        await Task.WhenAll(Task.Run(() => _order.Add(1)), Task.Run(() => Add(2, millis)));
        Assert.AreEqual(1, _order[0]);
    }

    [TestMethod]
    [Ignore("It shows a skip.")]
    public void Is_skipped() => Assert.Fail();

    [TestMethod]
    public void Fails() => Assert.IsNotEmpty(_order);

    [TestMethod]
    [TestCategory("Order")]
    public async Task Trusts_an_assumption()
    {
        await Task.WhenAll(Task.Run(() => _order.Add(1)), Task.Run(() => _order.Add(2)));
        if (_order[0] != 1)
        {
            Assert.Inconclusive();
        }
    }

    private async Task Add(int number, int millis)
    {
        await Task.Delay(millis);
        _order.Add(number);
    }
}
