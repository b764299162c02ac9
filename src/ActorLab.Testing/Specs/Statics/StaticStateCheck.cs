using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Core;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>
/// The nodes of a spec are in one process, so they share static fields, and a crash does not empty them. A spec that may owe its result
/// to that is undecided. The check needs three facts about a field: the application's code ran on two nodes, or on two starts of one
/// (<see cref="ApplicationCode"/>); that code changes the field and reads it (<see cref="FieldUses"/>); and the field's contents have
/// changed during the spec (<see cref="FieldContents"/>), or may have changed and changed back. The same code must also be free of
/// <see cref="ProcessCalls"/>, only its start-up may change <see cref="LibraryState"/>, and a crashed node must have no
/// <see cref="WorkAfterCrash"/>.
/// </summary>
internal sealed class StaticStateCheck(SpecOptions options)
{
    private readonly Lock _gate = new();
    private readonly ApplicationCode _code = new();
    private readonly CapturedValues _captured = new(options);
    private readonly List<Start> _starts = [];
    private readonly HashSet<Type> _actors = [];
    private readonly HashSet<MethodBase> _reflected = [];
    private readonly Dictionary<FieldInfo, FieldContents> _firstContents = [];
    private bool _hasStarted;

    private enum Ending
    {
        None,
        Stopped,
        Crashed,
    }

    /// <summary>Notes which actors, services and plug-ins run in a new actor system.</summary>
    public void Watch(NodeId node, ActorSystem system, Type[] services)
    {
        var start = new Start(this, node, [.. services.Select(type => ApplicationCode.Owns(type) ? OriginalCode.Of(type) : type)]);
        lock (_gate)
        {
            _starts.Add(start);
            _reflected.UnionWith(start.Services.SelectMany(ApplicationCode.EntriesOfService));
            _reflected.UnionWith(ReflectedCode.PlugInsIn(system.Settings.Config).SelectMany(ApplicationCode.EntriesOf));
        }

        system.EventStream.Subscribe(start, typeof(ActorStarted));
    }

    /// <summary>Notes the contents of the fields that the start-up code uses. What it has put there for all nodes is no change.</summary>
    public void NoteStartUp()
    {
        lock (_gate)
        {
            _hasStarted = true;
            NoteContents();
        }
    }

    /// <param name="node">Its process would have ended.</param>
    /// <param name="isGraceful">Whether its actor system had stopped before, as after a leave.</param>
    public void NoteEnd(NodeId node, bool isGraceful)
    {
        lock (_gate)
        {
            _starts.FindLast(start => start.Node == node)!.Ending = isGraceful ? Ending.Stopped : Ending.Crashed;
        }
    }

    /// <inheritdoc cref="WorkAfterCrash.OnlyClosesAtStop"/>
    public bool OnlyClosesAtStop(Type service)
    {
        lock (_gate)
        {
            return ApplicationCode.Owns(service)
                && new WorkAfterCrash(_code, [], StartUpCode(), _captured.Classes).OnlyClosesAtStop(OriginalCode.Of(service));
        }
    }

    /// <exception cref="SpecFailure">Several nodes, or several starts of one, may have relied on being in one process.</exception>
    public void Require()
    {
        lock (_gate)
        {
            var startUp = StartUpCode();
            var codeOf = _starts.ToDictionary(start => start, start => _code.ReachedFrom(start.Actors).Union(startUp).ToList());
            var uses = new FieldUses([.. codeOf.Values.SelectMany(code => code).Distinct()]);
            foreach (var (field, first) in _firstContents.Where(pair => !IsHarmless(pair.Key)).OrderBy(pair => NameOf(pair.Key)))
            {
                var users = _starts.Where(start => codeOf[start].Any(uses.MethodsWith(field).Contains)).ToList();
                if (users.Count > 1 && HasHeldState(field, first, uses))
                {
                    throw Failure(field, users.Select(start => start.Node).ToSet());
                }
            }

            RequireNothingOfProcess(codeOf.Values.SelectMany(code => code).CountBy(method => method)
                .Where(starts => starts.Value > 1).Select(starts => starts.Key), uses);
            RequireLibrariesSetUpAlike([.. codeOf.Values.Select(code => code.ToHashSet())]);
            foreach (var start in _starts.Where(start => start.Ending != Ending.None))
            {
                RequireNothingStoredAfterEnd(start, codeOf[start]);
            }
        }
    }

    private static bool HasHeldState(FieldInfo field, FieldContents first, FieldUses uses)
    {
        if (field.DeclaringType!.ContainsGenericParameters)
        {
            return uses.HoldsState(field) || uses.HoldsPassingState(field); // Its type arguments are unknown, so it cannot be read.
        }

        var last = FieldContents.Of(field);
        return uses.HoldsPassingState(field) || last.HasPassingState(uses) || last.HasStateSince(first, uses);
    }

    private void RequireNothingOfProcess(IEnumerable<MethodBase> codeOfSeveralStarts, FieldUses uses)
    {
        foreach (var method in codeOfSeveralStarts.Where(method => !IsHarmless(method)).OrderBy(NameOf))
        {
            var reasons = Instruction.AllOf(method).Select(step => ProcessCalls.SharedBy(step, uses, _code));
            if (reasons.FirstOrDefault(found => found is not null) is var (reason, fix))
            {
                throw new SpecFailure(
                    $"The spec is undecided. {NameOf(method)} {reason}, but the nodes of a spec are in one. "
                    + $"If its result must be the same on other nodes or after a restart, {fix}. If not, {HowToAllow(method)}");
            }
        }
    }

    /// <summary>A change of a library is harmless if every node makes it when it starts.</summary>
    private void RequireLibrariesSetUpAlike(List<HashSet<MethodBase>> codeOfStarts)
    {
        var afterStart = _code.ReachedFrom(_actors).Union(_code.ReachedFrom(_reflected))
            .Where(method => !method.IsConstructor && method.Name is not ("PreStart" or "StartAsync")).ToHashSet();
        foreach (var method in codeOfStarts.SelectMany(code => code).Distinct().Where(method => !IsHarmless(method)).OrderBy(NameOf))
        {
            var steps = Instruction.AllOf(method);
            if (codeOfStarts.Count > 1 && steps.Select(LibraryState.ChangedBy).FirstOrDefault(type => type is not null) is { } library
                && (!RunsAtEveryStart(method) || steps.Any(FieldUses.ReadsNodeIdentity)))
            {
                throw new SpecFailure(
                    $"The spec is undecided. {NameOf(method)} may set up {library.Name} on only some nodes, which holds only within a "
                    + "process, but the nodes of a spec are in one. If other nodes or a later start need that, do it in the start-up "
                    + $"code of all. If not, {HowToAllow(method)}");
            }
        }

        bool RunsAtEveryStart(MethodBase method) => !afterStart.Contains(method) && codeOfStarts.All(code => code.Contains(method));
    }

    private void RequireNothingStoredAfterEnd(Start ended, List<MethodBase> methods)
    {
        var late = new WorkAfterCrash(_code, ended.Services, methods, _captured.Classes);
        var (writes, verb) = ended.Ending == Ending.Crashed ? (late.Find(), "crashed") : (late.FindAfterStop(), "stopped");
        if (writes.Where(write => !IsHarmless(write.Method)).MinBy(write => NameOf(write.Method)) is var (method, store, isInBackground))
        {
            var work = isInBackground ? $"the background work of {NameOf(method)}" : NameOf(method);
            throw new SpecFailure(
                $"The spec is undecided. {ended.Node} has {verb}, but {work} still runs in a spec, and may store "
                + $"something with {NameOf(store)}. Nothing runs after a real process has ended, so store what must last before you "
                + $"answer, and clean up at the next start. If no result depends on that call, {HowToAllow(method)}");
        }
    }

    private static string HowToAllow(MemberInfo member) =>
        $"add {nameof(SpecOptions.HarmlessStatics)} = [\"{NameOf(member)}\"] to the SpecOptions.";

    private static SpecFailure Failure(FieldInfo field, Set<NodeId> nodes)
    {
        var users = nodes.Count == 1 ? $"Several starts of {nodes[0]}" : $"The nodes {string.Join(", ", nodes)}";
        return new SpecFailure(
            $"The spec is undecided. {users} have shared the static field {NameOf(field)}, whose value changes while they read it. "
            + "A real node has its own, and loses it in a crash. The lab cannot tell whether a result depends on that. "
            + "If one does, keep the state in an actor, a journal or a service of the node. "
            + $"If none does, or the field stands for a database, {HowToAllow(field)}");
    }

    /// <summary>As in the source: <c>Prices.Cache</c>, also for a property's hidden field, a lambda and in a generic type.</summary>
    private static string NameOf(MemberInfo member)
    {
        var type = member.DeclaringType!;
        var name = type.IsAssignableTo(typeof(IAsyncStateMachine)) ? type.Name : member.Name;
        while (type is { Name: ['<', ..], DeclaringType: { } outer })
        {
            type = outer;
        }

        return $"{type.Name.Split('`')[0]}.{name.TrimStart('<').Split('>')[0]}";
    }

    /// <summary>If the application's actors are all elsewhere, the test project has only test doubles and instruments.</summary>
    private bool IsHarmless(MemberInfo member) => options.HarmlessStatics.Contains(NameOf(member))
        || (ApplicationCode.HasSpecs(member.Module.Assembly) && !_actors.Any(actor => actor.Assembly == member.Module.Assembly));

    private HashSet<MethodBase> StartUpCode() => _code.ReachedFrom(_captured.Methods.Concat(_reflected));

    private void NoteActor(Start start, Type actor)
    {
        lock (_gate)
        {
            start.Actors.Add(actor);
            if (_actors.Add(actor))
            {
                NoteContents();
            }
        }
    }

    /// <summary>Reading a field runs its type's static constructor, so only fields that may hold state are read.</summary>
    private void NoteContents()
    {
        var startUp = StartUpCode();
        var atStartUp = new FieldUses([.. startUp]);
        var ofActors = _code.ReachedFrom(_actors);
        var uses = new FieldUses([.. _hasStarted ? startUp.Union(ofActors) : ofActors]);
        foreach (var field in uses.SuspectStatics().Where(field => !_firstContents.ContainsKey(field) && !IsHarmless(field)))
        {
            _firstContents[field] = uses.CountsFromZero(field) || atStartUp.IsChangedForOneNode(field)
                || field.DeclaringType!.ContainsGenericParameters
                ? FieldContents.Empty
                : FieldContents.Of(field);
        }
    }

    /// <summary>One start of a node. Akka calls it on the thread of each new actor, before that actor gets a message.</summary>
    private sealed class Start(StaticStateCheck check, NodeId node, Type[] services) : MinimalActorRef
    {
        public NodeId Node => node;

        public Type[] Services => services;

        public HashSet<Type> Actors { get; } = [];

        public Ending Ending { get; set; }

        public override ActorPath Path { get; } = new RootActorPath(AkkaAddress.AllSystems) / $"starts-{Guid.NewGuid()}";

        public override IActorRefProvider Provider => throw new NotSupportedException();

        /// <summary>The children of <c>/system</c> are plug-ins, such as a test's journal, which stands for a database.</summary>
        protected override void TellInternal(object message, IActorRef sender)
        {
            if (message is ActorStarted started && ApplicationCode.Owns(started.ActorType)
                && started.Subject.Path.Elements is not ["system", _])
            {
                check.NoteActor(this, OriginalCode.Of(started.ActorType));
            }
        }
    }
}
