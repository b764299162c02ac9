using ActorLab.Checking.Kernel;
using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>What the page shows of one node: its actors and their rows. It is made again only when the node has changed.</summary>
/// <param name="subject">What runs.</param>
/// <param name="node">Whose part it is.</param>
/// <param name="marksStorage">Whether each field says if it would survive a crash.</param>
internal sealed class NodePart(Subject subject, NodeId node, bool marksStorage)
{
    private const int MaxMomentsBack = 200;

    private readonly ScenarioRequest _request = new([.. subject.Nodes], default, new NoSettings());
    private List<RoleState> _roles = [];
    private RowFrame[] _ownRows = [];
    private Moment? _now;
    private ClusterForm? _form;
    private Cached<PartFrame>? _frame;

    /// <summary>Whether the algorithm's form has rows for any role here.</summary>
    public bool HasOwnRows => _ownRows.Length > 0;

    public void GoTo(Moment now)
    {
        var roles = now.Scene.States.Where(role => role.Address.Node == node).ToList();
        if (!HasStatesOf(roles))
        {
            _roles = roles;
            _ownRows = RowsIn(subject.Form);
            _frame = null;
        }

        if (now.LastReport != _now?.LastReport || now.Scene.Undone.Count != _now?.Scene.Undone.Count)
        {
            _frame = null;
        }

        _now = now;
    }

    public Cached<PartFrame> FrameIn(ClusterForm form)
    {
        if (_frame is null || !ReferenceEquals(form, _form))
        {
            var leads = _roles.Max(role => OrDefault(() => RoleGlance.TermLed(form, role.Address.Role, StateOf(role))));
            var rows = ReferenceEquals(form, subject.Form) ? _ownRows : RowsIn(form);
            ActorFrame[] actors = [.. _roles.Select(role => ActorOf(form, role))];
            _form = form;
            _frame = new PartFrame(node.Name, "", leads, null, rows)
            {
                Actors = actors,
                IsTraitor = Array.Exists(actors, actor => actor.IsTraitor),
            };
        }

        return _frame;
    }

    private static object StateOf(RoleState role) => ReliableLinks.RoleState(role.State);

    private bool HasStatesOf(List<RoleState> roles)
    {
        var isSame = roles.Count == _roles.Count;
        for (var i = 0; isSame && i < roles.Count; i++)
        {
            isSame = ReferenceEquals(roles[i].State, _roles[i].State);
        }

        return isSame;
    }

    private ActorFrame ActorOf(ClusterForm form, RoleState role)
    {
        var state = StateOf(role);
        var tally = OrDefault(() => form.Live.Collects?.Invoke(TurncoatState.Unmask(state), _request));
        var actor = Staging.ActorOf(subject.Scenario!.Illustration, form.Live, role.Address.Role, state, tally);
        if (marksStorage && OrDefault(() => FieldsAfterCrash(form, role)) is { } kept)
        {
            actor = actor with { Fields = Array.ConvertAll(actor.Fields, field => WithStorage(field, kept)) };
        }

        return actor.Fields.Length == 0 && LastExchange(role.Address) is { } last ? last.ShownOn(actor, subject.Form.Live) : actor;
    }

    /// <summary>The role really boots from its disk, so this is also true of a mutant that forgets something.</summary>
    private FieldFrame[] FieldsAfterCrash(ClusterForm form, RoleState role)
    {
        var binding = subject.Scenario!.RoleAt(role.Address);
        var context = new TurnContext(role.Address, new ChoicePath(), () => default);
        var booted = binding.Take(null, new Input.Boot(binding.DiskOf(role.State)), context).State;
        return Staging.ActorOf(subject.Scenario.Illustration, form.Live, role.Address.Role, ReliableLinks.RoleState(booted), null).Fields;
    }

    private static FieldFrame WithStorage(FieldFrame field, FieldFrame[] afterCrash) =>
        field.Text.Any(char.IsLetterOrDigit) ? field with { SurvivesCrash = afterCrash.Contains(field) } : field;

    private Exchange? LastExchange(Address client)
    {
        var reported = new List<HistoryEvent>();
        var moment = _now!.LastReport;
        for (var count = 0; moment is not null && count < MaxMomentsBack; count++, moment = moment.Before?.LastReport)
        {
            reported.InsertRange(0, moment.Scene.Turns.Where(turn => turn.Where == client && _now.Scene.Keeps(turn))
                .SelectMany(turn => turn.Effects.OfType<Effect.Report>()).Select(report => report.Event));
            if (reported.Aggregate(default(Exchange), Exchange.After) is { } last)
            {
                return last;
            }
        }

        return null;
    }

    private RowFrame[] RowsIn(ClusterForm form)
    {
        var rows = new List<RowFrame>();
        foreach (var role in _roles)
        {
            foreach (var row in OrDefault(() => RoleGlance.Rows(form, subject.Scenario!.Illustration, role.Address.Role, StateOf(role))))
            {
                rows.Add(RowFrame.Of(row));
            }
        }

        return [.. rows];
    }

    /// <summary>A form that does not know a state, or asks for a node's settings, costs that part of the picture.</summary>
    private static T? OrDefault<T>(Func<T> read) => Illustration.Guarded<T?>(read, _ => default);

    private sealed class NoSettings : ISettings
    {
        public TimeSpan Time(string key) => throw Missing(key);

        public long Bytes(string key) => throw Missing(key);

        public int Number(string key) => throw Missing(key);

        public bool Switch(string key) => throw Missing(key);

        private static FormatException Missing(string key) => new($"A simulated node has no setting {key}.");
    }
}
