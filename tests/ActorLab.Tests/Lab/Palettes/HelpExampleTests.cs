using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Lab;

public sealed class HelpExampleTests
{
    [Fact]
    public void Every_operation_accepts_the_example_in_its_help()
    {
        var refused =
            from scenario in AlgorithmIndex.Forms
            from kind in scenario.Operations
            let error = Record.Exception(() => kind.Build(ExampleArguments(kind)))
            where error is not null
            select $"{new OperationCommands(null!, null!, null!, null!, null!).For(scenario, kind).Example}: {error.Message}";
        Assert.Empty(refused);
    }

    private static Map<string, string> ExampleArguments(OperationKind kind) => kind.Parameters
        .Where(parameter => !parameter.Optional || parameter.Example is not null)
        .ToMap(
            parameter => parameter.Name,
            parameter => parameter.Example?.Replace($"--{parameter.Name} ", "", StringComparison.Ordinal) ?? parameter.Name);
}
