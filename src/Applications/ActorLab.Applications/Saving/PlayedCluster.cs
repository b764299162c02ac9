using System.Text.Json;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>A played run of a cluster, from which a test is written that simulates it under the same faults.</summary>
/// <param name="Nodes">How many started.</param>
/// <param name="Faults">All that were recorded.</param>
/// <param name="Began">When the simulation's time begins, on the clock of the faults.</param>
/// <param name="Ended">When the run was saved.</param>
public sealed record PlayedCluster(int Nodes, IEnumerable<DatedFault> Faults, long Began, long Ended)
{
    /// <summary>The faults go on for at least this long after the last one.</summary>
    public static readonly TimeSpan Afterwards = TimeSpan.FromSeconds(5);

    private const int Runs = 10;

    /// <summary>Whether the description has a scenario, which has its own faults and its own end.</summary>
    public bool HasScenario { get; init; }

    /// <summary>Further switches of <c>lab simulate</c>.</summary>
    public IEnumerable<string> Switches { get; init; } = [];

    /// <summary>Why the test could pass although the run broke, and what to do about it; null if it would see the same failure.</summary>
    public string? CannotCheck { get; init; }

    /// <summary>Writes a switch as C#.</summary>
    public Func<string, string> ExpressionOf { get; init; } = Literals.Quote;

    /// <summary>Further members of the test's class, as C#.</summary>
    public string Members { get; init; } = "";

    private static string WritePlan => """

                var plan = Path.Combine(AppContext.BaseDirectory, "saved-faults.json");
                await File.WriteAllTextAsync(plan, Faults);
        """;

    private string FailAtEnd => CannotCheck is null ? "" : $"\n        Assert.Fail({Literals.Quote(CannotCheck)});";

    /// <param name="method">Of <c>LabTest</c>, with its type argument.</param>
    /// <param name="leftOut">Gets what the test cannot repeat.</param>
    public string ToTest(string method, List<string> leftOut)
    {
        var schedule = HasScenario ? [] : ToSchedule(leftOut);
        List<string> arguments = ["--faults", "none", "--runs", $"{Runs}", .. Switches];
        if (!HasScenario)
        {
            var time = schedule.Select(fault => fault.At + Afterwards).Append(TimeSpan.FromMicroseconds(Ended - Began)).Max();
            arguments.AddRange(["--time", $"{Math.Max(Math.Ceiling(time.TotalSeconds), Afterwards.TotalSeconds)}s"]);
        }

        var words = string.Join(", ", arguments.Select(ExpressionOf));
        return $$"""
            using ActorLab.Testing;
            using Xunit;

            public sealed class {{ProgramSpecText.Name}}
            {{{(schedule.IsEmpty ? "" : PlanOf(schedule))}}
                [Fact]
                public async Task The_properties_hold()
                {{{(schedule.IsEmpty ? "" : WritePlan)}}
                    var run = await LabTest.{{method}}({{words}}{{(schedule.IsEmpty ? "" : ", \"--plan\", plan")}});
                    run.RequireHolds();{{FailAtEnd}}
                }{{Members}}
            }
            """;
    }

    private static string PlanOf(Seq<ScriptedFault> schedule)
    {
        var faults = schedule.Select(fault =>
            $$"""          {"at": "{{fault.At:c}}", "action": {{JsonSerializer.Serialize(fault.Action, FaultJson.Options)}}}""");
        return $$""""

                private const string Faults = """
                    {"schedule": [
            {{string.Join(",\n", faults)}}
                    ]}
                    """;

            """";
    }

    private Seq<ScriptedFault> ToSchedule(List<string> leftOut)
    {
        var schedule = new List<ScriptedFault>();
        foreach (var (at, action) in Faults.Select(fault => (fault.At, fault.Action)).Take(FaultJson.MostScheduled))
        {
            var named = action switch
            {
                IOfNode ofNode => [ofNode.Node],
                FaultAction.Cut cut => cut.Links.SelectMany(link => new[] { link.From, link.To }),
                _ => [],
            };
            if (!named.All(NodeId.Range(Nodes).Contains))
            {
                leftOut.Add(FaultWords.Of(action));
            }
            else if (action is not (FaultAction.Starve or FaultAction.Disarm))
            {
                schedule.Add(new ScriptedFault(TimeSpan.FromMilliseconds(Math.Max(0, at - Began) / 1000), action));
            }
        }

        return [.. schedule];
    }
}
