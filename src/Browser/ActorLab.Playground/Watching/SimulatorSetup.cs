using System.Globalization;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>What the simulator is given for a watched run.</summary>
/// <param name="Scenario">What runs.</param>
/// <param name="Options">How.</param>
/// <param name="Command">The command that makes the same run; null if there is none.</param>
public sealed record SimulatorSetup(Scenario Scenario, SimulationOptions Options, string? Command)
{
    /// <summary>In place of a list of faults: the faults, the time and the users with which the simulator catches a mutant.</summary>
    public const string FaultsOfMutant = "mutant";

    private static readonly TimeSpan Endless = TimeSpan.FromHours(1);

    /// <summary>Long beside a message's way, so that operations seldom overlap.</summary>
    private static readonly Wait CalmPause = Wait.Millis(100, 500);

    /// <summary>Short, so that a scenario's own operations meet each other, as they are meant to.</summary>
    private static readonly TimeSpan CalmWorkload = TimeSpan.FromMilliseconds(8);

    private static readonly TimeSpan BesideLoad = TimeSpan.FromMilliseconds(400);

    /// <summary>The form that has built the scenario, for a run with a <see cref="ClusterLayout"/>.</summary>
    public ClusterForm? Form { get; private init; }

    public bool HasEnd => Options.VirtualTime != Endless;

    /// <exception cref="BadInput">The setup makes no sense.</exception>
    public static SimulatorSetup Of(AlgorithmSet algorithms, Setup setup)
    {
        if (setup.Cluster is { } layout)
        {
            return OfCluster(layout.FormIn(algorithms), layout, setup.Values);
        }

        if (setup.File is { } text)
        {
            var (kept, again) = LabFiles.Read(text, SimulationFile.Load).Rebuild(algorithms);
            return new SimulatorSetup(kept, again, null);
        }

        if (setup.Faults == FaultsOfMutant)
        {
            return OfMutant(algorithms, setup);
        }

        var isBusy = setup.Users == Users.Busy;
        var quiet = isBusy ? TimeSpan.FromTicks(Math.Min(setup.Time.Ticks / 2, 10 * TimeSpan.TicksPerSecond)) : TimeSpan.Zero;
        var request = new SimulationRequest(setup.Name, setup.Values, setup.Seed, isBusy ? setup.Time : Endless, quiet, setup.Faults, null);
        var (scenario, options) = request.Build(algorithms);
        return setup.Users switch
        {
            Users.Busy => new SimulatorSetup(scenario, options, CommandOf(request)),
            Users.None => new SimulatorSetup(scenario with { Workload = [] }, options with { Clients = null }, null),
            _ => new SimulatorSetup(scenario, Calm(options), null),
        };
    }

    private static SimulationOptions Calm(SimulationOptions options) => options.Clients is { } load
        ? options with { WorkloadWithin = BesideLoad, Clients = load.Think.Most < CalmPause.Most ? load with { Think = CalmPause } : load }
        : options with { WorkloadWithin = CalmWorkload };

    private static SimulatorSetup OfCluster(ClusterForm form, ClusterLayout layout, Dictionary<string, int> values)
    {
        var request = new ScenarioRequest(NodeId.Range(layout.Nodes).Select(node => node.Name), values, layout);
        var scenario = (form with { Build = form.BuildUnsharded ?? form.Build }).For(request);
        var options = new SimulationOptions
        {
            VirtualTime = Endless,
            Network = new NetworkOptions { Tail = 0 },
            Properties = layout.IsJudged ? scenario.Properties : [],
            IsTrial = true,
            OutlivesAssumption = true,
        };
        return new SimulatorSetup(scenario with { Workload = [] }, options, null) { Form = form };
    }

    private static SimulatorSetup OfMutant(AlgorithmSet algorithms, Setup setup)
    {
        var family = algorithms.Family(setup.Name);
        var setting = algorithms.Mutants.FirstOrDefault(mutant => mutant.Family.Name == family.Name)?.Simulate
            ?? throw new BadInput($"{setup.Name} is not a mutant, so it has no faults of its own.");
        var arguments = CheckFamily.ArgumentsOf(setup.Name, family.Parameters, setup.Values);
        var scenario = family.Build(arguments);
        var options = family.OptionsFor(scenario, arguments, setting.Faults, setting.Time, setting.Quiet, setting.Users);
        return new SimulatorSetup(scenario, options with { Seed = setup.Seed }, null);
    }

    private static string CommandOf(SimulationRequest request) => string.Create(
        CultureInfo.InvariantCulture,
        $"lab simulate {request.Name}{string.Concat(request.Values.Select(pair => $" --set {pair.Key}={pair.Value}"))} "
        + $"--seed {request.Seed} --faults {request.Faults} --time {request.Time.TotalMilliseconds}ms");
}
