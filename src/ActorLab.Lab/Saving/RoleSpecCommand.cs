using System.Reflection;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Workbench;
using Akka.Configuration;

namespace ActorLab.Lab;

/// <summary><c>live spec</c> for roles. Operations come from the followed turns, so those of HTTP and of a load are among them.</summary>
internal sealed class RoleSpecCommand(DataFolder folder, LiveLab live, ScenarioBoard board, int nodes, Func<Config> hocon)
    : SpecCommand(folder.Root)
{
    protected override PlayedStep? StepOf(long at, string palette, string command, CommandContext c) =>
        palette == "clocks" ? null : PlayedStep.OfCommand(at, palette, command); // Wrong clocks are among the lab's faults.

    protected override async Task<(SavedSpec, Dictionary<string, string>)> Write(
        string? scenario, XunitVersion xunit, CancellationToken stopped)
    {
        var plan = PlanOf(scenario);
        var asked = TraceRing.Now;
        await live.Judge.CatchUp(plan.Name).WaitAsync(stopped).ConfigureAwait(false);
        var algorithm = AlgorithmIndex.Known.All.FirstOrDefault(known => SpecSubject.NamesIn(known).Contains(plan.Name));
        if (algorithm is null || live.Judge.Find(plan) is not { Scenario.Properties.IsEmpty: false, FirstTurnAt: { } began } watch)
        {
            throw new CommandFailed($"{plan.Name} has no roles with properties that a spec could assert.");
        }

        var verdicts = watch.Verdicts(asked, gap: null);
        if (verdicts.FirstOrDefault(verdict => verdict.NeedsFreshStart) is { } doubt)
        {
            throw new CommandFailed($"A spec needs the whole run, from a fresh start. {doubt.Sentence}");
        }

        var subject = SpecSubject.Of(algorithm, plan.Name, plan.Parameters.ToMap(pair => pair.Key, pair => pair.Value));
        var faults = FaultRecord.InForceFrom(live.Record.All, began).Select(fault => new PlayedStep.Fault(fault.At, fault.Action));
        var steps = Typed.Where(step => step.At >= began).Concat(faults).Concat(watch.Steps.SoFar()).OrderBy(step => step.At).ToList();
        var isClassic = ClassicList.OneByOne().Any(classic => ReferenceEquals(classic, algorithm));
        var holder = HolderOf(algorithm);
        if (holder is null && !isClassic)
        {
            throw new CommandFailed($"A spec cannot refer to {algorithm.Name}: keep its Algorithm in a public static property.");
        }

        var spec = new PlayedRoles(algorithm, subject, watch.Scenario, steps, verdicts.ToMap(row => row.Name, row => row.Verdict))
        {
            Holder = holder,
            Nodes = nodes,
            Settings = Changed(subject.Form.ShapedBy, hocon(), LabHocon.Defaults()),
        }.ToSpec(xunit);
        return (spec, spec.ToProject(new Dictionary<string, string>(), isClassic ? null : holder!.Module.Assembly.Location));
    }

    private static Map<string, string> Changed(Seq<string> keys, Config given, Config usual) =>
        keys.Where(key => given.GetString(key) != usual.GetString(key)).ToMap(key => key, key => LabHocon.Quote(given.GetString(key)));

    private static MemberInfo? HolderOf(Algorithm algorithm) =>
        algorithm.Families.Select(family => family.Build.Method).Concat(algorithm.OnCluster.Select(form => form.Build.Method))
            .Select(method => method.Module.Assembly).Distinct().SelectMany(assembly => assembly.ExportedTypes)
            .SelectMany(type => type.GetMembers(BindingFlags.Public | BindingFlags.Static))
            .FirstOrDefault(member => AlgorithmIn(member)?.Name == algorithm.Name);

    private static Algorithm? AlgorithmIn(MemberInfo member) => member switch
    {
        PropertyInfo property when property.PropertyType == typeof(Algorithm) => (Algorithm?)property.GetValue(null),
        FieldInfo field when field.FieldType == typeof(Algorithm) => (Algorithm?)field.GetValue(null),
        _ => null,
    };

    private ScenarioPlan PlanOf(string? name)
    {
        if (name is not null)
        {
            return board.PlanOf(board.Runs(name) ? name : Aliases.Scenario(name));
        }

        return board.Current.Scenarios is [var only]
            ? only
            : throw new BadInput("Name the scenario to save, as in live spec raft: scenario list shows those that run.");
    }
}
