using ActorLab.Checking.Kernel;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Checking;

/// <summary>Builds a shared-variable model. Declare its variables first, then its steps, then its properties.</summary>
/// <param name="name">The model's name, in lower case.</param>
public sealed class ModelBuilder(string name)
{
    private readonly List<SlotOfModel> _slots = [];
    private readonly List<Func<ValueTable>> _variables = [];
    private readonly List<StepOfModel> _steps = [];
    private readonly List<Property> _properties = [];
    private readonly List<Func<State, bool>> _starts = [];
    private readonly List<Fairness> _fairness = [];
    private readonly List<Func<State, bool>> _done = [];
    private readonly HashSet<string> _names = [];
    private Set<NodeId> _interchangeable = [];
    private Func<IWorld, bool>? _constraint;
    private Func<State, bool>? _validEnd;
    private Func<State, IEnumerable<Figure>>? _figures;

    /// <summary>Declares a variable with one initial value.</summary>
    public Variable<T> Variable<T>(string name, T initial) => VariableIn(name, [initial]);

    /// <summary>Declares a variable that may start with any of the given values. The checker tries each.</summary>
    public Variable<T> VariableIn<T>(string name, IEnumerable<T> initials)
    {
        var variable = Declare<T>(name);
        AddSlot(name, variable, null, initials);
        return new Variable<T>(variable, _slots.Count - 1);
    }

    /// <summary>Declares a table with the same initial value for every key.</summary>
    public Table<K, T> Table<K, T>(string name, IEnumerable<K> keys, T initial)
        where K : notnull => Declare(name, keys, _ => new[] { initial });

    /// <summary>Declares a table whose initial values depend on the key.</summary>
    public Table<K, T> Table<K, T>(string name, IEnumerable<K> keys, Func<K, T> initial)
        where K : notnull => Declare(name, keys, key => new[] { initial(key) });

    /// <summary>Declares a table in which each entry may start with any of the given values. The checker tries every combination.</summary>
    public Table<K, T> TableIn<K, T>(string name, IEnumerable<K> keys, IEnumerable<T> initials)
        where K : notnull => Declare(name, keys, _ => initials);

    /// <summary>Restricts the initial states to those that satisfy a condition, like an extra conjunct of <c>Init</c> in TLA+.</summary>
    public void Start(Func<State, bool> where) => _starts.Add(where);

    /// <summary>Adds an atomic action with the given label.</summary>
    public void Step(string label, Action<ModelStep> body) => _steps.Add(new StepOfModel("", null, step =>
    {
        body(step);
        return label;
    }));

    /// <summary>Adds one atomic action for each value in <paramref name="of"/>, like <c>\E p \in of</c> in TLA+.</summary>
    public void Step<P>(string label, IEnumerable<P> of, Action<ModelStep, P> body)
    {
        foreach (var parameter in of)
        {
            _steps.Add(new StepOfModel(Canonical.Text(parameter), parameter, step =>
            {
                body(step, parameter);
                return label;
            }));
        }
    }

    /// <summary>
    /// Adds one atomic action for each value in <paramref name="of"/>. The body returns the label of the step it took, so that fairness can
    /// apply to some of its steps and not to others.
    /// </summary>
    public void Step<P>(IEnumerable<P> of, Func<ModelStep, P, string> body)
    {
        foreach (var parameter in of)
        {
            _steps.Add(new StepOfModel(Canonical.Text(parameter), parameter, step => body(step, parameter)));
        }
    }

    /// <summary>Declares a set of PlusCal-style processes. Add their labels to the result.</summary>
    /// <param name="name">The name that the processes share.</param>
    /// <param name="ids">Their identifiers, one per process.</param>
    /// <param name="first">The label at which they start.</param>
    public Process<K> Process<K>(string name, IEnumerable<K> ids, string first)
        where K : notnull
    {
        K[] all = [.. ids];
        var pc = Table(_names.Contains("pc") ? $"pc of {name}" : "pc", all, first);
        var process = new Process<K>(name, all, pc);
        foreach (var id in all)
        {
            _steps.Add(new StepOfModel($"{name} {Canonical.Text(id)}", id, step => process.Move(step, id)));
        }

        _done.Add(state => all.All(id => process.At(state, id) == Checking.Process<K>.Done));
        return process;
    }

    /// <summary>
    /// Adds PlusCal's <c>Terminating</c> action: once all processes are done, a step that changes nothing is possible. It counts as a step.
    /// </summary>
    public void Terminating() => Step("Terminating", step => step.Await(_done.All(done => done(step))));

    /// <summary>Adds a safety property, which must hold in every reachable world.</summary>
    public void Always(string name, string claim, Func<State, bool> holds) =>
        Add(new Property.Always(name, claim, Lift(holds)));

    /// <summary>Adds a safety property, and a clause with the values that violate it: see <see cref="Property.Always.Explain"/>.</summary>
    public void Always(string name, string claim, Func<State, bool> holds, Func<State, string> explain) =>
        Add(new Property.Always(name, claim, Lift(holds)) { Explain = world => explain(((SharedView)world).State) });

    /// <summary>Adds a condition that must be true in at least one reachable world.</summary>
    public void Sometimes(string name, string claim, Func<State, bool> reached) =>
        Add(new Property.Sometimes(name, claim, Lift(reached)));

    /// <summary>Adds a temporal formula that must hold for every fair behaviour.</summary>
    public void Temporal(string name, string claim, Formula formula) => Add(new Property.Temporal(name, claim, formula));

    /// <summary>
    /// Declares what must have happened for the named properties to be tested: see <see cref="Coverage.When"/>. Add the properties first.
    /// </summary>
    /// <exception cref="ArgumentException">A name is not that of a safety or temporal property.</exception>
    public void Covers(string noun, Func<State, bool> condition, params string[] properties) =>
        Cover(Coverage.When(noun, Lift(condition)), properties);

    /// <summary>Adds a temporal formula that is judged only if some world has to wait for it: see <see cref="Coverage.Waiting"/>.</summary>
    public void Liveness(string name, string claim, Formula formula) =>
        Add(new Property.Temporal(name, claim, formula) { Covers = Coverage.Waiting });

    /// <summary>Creates a named state predicate for use in temporal formulas.</summary>
    public Formula Now(string name, Func<State, bool> holds) => new Formula.Now(name, Lift(holds));

    /// <summary>
    /// Limits the exploration. Worlds where the condition is false are generated, but not counted as distinct or explored further.
    /// </summary>
    public void Constraint(Func<State, bool> inside) => _constraint = Lift(inside);

    /// <summary>
    /// The worlds in which the model may end, besides those in which all processes are done. Any other world without a possible
    /// step is a deadlock.
    /// </summary>
    public void ValidEnd(Func<State, bool> isIntended) => _validEnd = isIntended;

    public void Fair(Fairness fairness) => _fairness.Add(fairness);

    /// <summary>Declares these nodes symmetric: permuting their names in any behaviour gives another valid behaviour.</summary>
    public void Symmetric(Set<NodeId> nodes) => _interchangeable = nodes;

    /// <summary>Sets the figures that the playground and saved diagrams show of each world. They change no verdict.</summary>
    public void Draw(Func<State, IEnumerable<Figure>> figures) => _figures = figures;

    /// <summary>Builds the model.</summary>
    /// <exception cref="ArgumentException">The model has no variables.</exception>
    public Model Build()
    {
        if (_slots.Count == 0)
        {
            throw new ArgumentException($"The model {name} has no variables.");
        }

        return new Model
        {
            Name = name,
            Slots = _slots,
            Variables = _variables,
            Steps = _steps,
            StartsWhere = _starts,
            Properties = Seq.ToSeq(_properties),
            Fairness = Seq.ToSeq(_fairness),
            Interchangeable = _interchangeable,
            Constraint = _constraint,
            Figures = _figures,
            ValidEnd = Lift(ValidEnds([.. _done], _validEnd)),
        };
    }

    private static Func<State, bool> ValidEnds(Func<State, bool>[] done, Func<State, bool>? others) =>
        state => (done.Length > 0 && done.All(isDone => isDone(state))) || others?.Invoke(state) == true;

    private static Func<IWorld, bool> Lift(Func<State, bool> predicate) => world => predicate(((SharedView)world).State);

    private int Declare<T>(string name)
    {
        if (!_names.Add(name))
        {
            throw new ArgumentException($"There are two variables {name}.");
        }

        _variables.Add(() => new ValueTable<T>());
        return _variables.Count - 1;
    }

    private Table<K, T> Declare<K, T>(string name, IEnumerable<K> keys, Func<K, IEnumerable<T>> initials)
        where K : notnull
    {
        var variable = Declare<T>(name);
        var slots = new Dictionary<K, int>();
        foreach (var key in keys)
        {
            if (!slots.TryAdd(key, _slots.Count))
            {
                throw new ArgumentException($"{name} has the key {key} twice.");
            }

            AddSlot(name, variable, key, initials(key));
        }

        return new Table<K, T>(name, variable, slots);
    }

    private void AddSlot<T>(string name, int variable, object? key, IEnumerable<T> initials)
    {
        T[] values = [.. initials];
        if (values.Length == 0)
        {
            throw new ArgumentException($"{name} has no initial value.");
        }

        _slots.Add(new SlotOfModel(name, variable, key, tables =>
            [.. values.Select(((ValueTable<T>)tables[variable]).Of)]));
    }

    private void Cover(Coverage coverage, string[] properties)
    {
        foreach (var property in properties)
        {
            var index = _properties.FindIndex(known => known.Name == property);
            _properties[index] = _properties.ElementAtOrDefault(index) switch
            {
                Property.Always always => always with { Covers = coverage },
                Property.Temporal temporal => temporal with { Covers = coverage },
                _ => throw new ArgumentException($"The model {name} has no safety or temporal property '{property}'."),
            };
        }
    }

    private void Add(Property property)
    {
        if (_properties.Any(other => other.Name == property.Name))
        {
            throw new ArgumentException($"There are two properties {property.Name}.");
        }

        _properties.Add(property);
    }
}
