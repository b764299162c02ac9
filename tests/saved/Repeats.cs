using System.Reflection;
using System.Text;
using ActorLab.Testing;
using Xunit;
using Xunit.Abstractions;

/// <summary>Runs each spec of its assembly many times, for <c>.ci/saved-specs</c>. One whose name ends in Wrong must fail.</summary>
public sealed class Repeats
{
    private static readonly int Count = int.Parse(Environment.GetEnvironmentVariable("ACTORLAB_REPEATS") ?? "20");

    public static TheoryData<Type> Specs() =>
        [.. typeof(Repeats).Assembly.GetTypes().Where(type => type.BaseType == typeof(MultiNodeLabSpec))];

    [Theory]
    [MemberData(nameof(Specs))]
    public async Task Every_run_ends_as_it_should(Type spec)
    {
        var fact = spec.GetMethods().Single(method => method.IsDefined(typeof(FactAttribute)));

        // The specs mostly wait, so several fit on two cores. Starting a node blocks a thread.
        ThreadPool.SetMinThreads(32, 32);
        await Parallel.ForAsync(0, Count, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (_, _) =>
        {
            var log = new Log();
            var failure = await Record.ExceptionAsync(() => (Task)fact.Invoke(Activator.CreateInstance(spec, log), null)!);
            var isExpected = spec.Name.EndsWith("Wrong")
                ? failure is SpecFailure && (failure.Message.Contains(" is broken. ") || failure.Message.Contains("A write was lost"))
                : failure is null;
            Assert.True(isExpected, $"{failure?.Message ?? "It passed."}\n{log.Text}");
        });
    }

    private sealed class Log : ITestOutputHelper
    {
        public StringBuilder Text { get; } = new();

        public void WriteLine(string message) => Text.AppendLine(message);

        public void WriteLine(string format, params object[] args) => WriteLine(string.Format(format, args));
    }
}
