using Xunit;

namespace Suite;

/// <summary>This ends the process of <c>dotnet test</c>, so it cannot run with the other endings.</summary>
public sealed class Crashes
{
    [Fact]
    public void Throws_on_a_thread_of_its_own()
    {
        var thread = new Thread(() => throw new InvalidOperationException("on another thread"));
        thread.Start();
        thread.Join();
    }
}
