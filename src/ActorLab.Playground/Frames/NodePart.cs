using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>What the page shows of one node: its actors and their rows.</summary>
internal static class NodePart
{
    private const int MaxText = 120;

    /// <summary>
    /// The algorithm's form is written for the roles on a cluster. If it has no rows for any of these roles, they are other ones, and get
    /// a plain form, which shows their fields.
    /// </summary>
    public static ClusterForm FormFor(Subject subject, Scene scene) =>
        scene.States.Any(role => !RowsOf(subject, subject.Form, role.Address.Role, ReliableLinks.RoleState(role.State)).IsEmpty)
            ? subject.Form
            : subject.Form with { Live = new LiveForm { IsTraitor = subject.Form.Live.IsTraitor }, Inspectors = default };

    public static JsonObject Of(Subject subject, ClusterForm form, Scene scene, NodeId node, IEnumerable<Happening> turnsBack)
    {
        var roles = scene.States.Where(role => role.Address.Node == node)
            .Select(role => (Name: role.Address.Role, State: ReliableLinks.RoleState(role.State))).ToList();
        var request = new ScenarioRequest([.. subject.Nodes], default, new NoSettings());
        return new JsonObject
        {
            ["node"] = node.Name,
            ["actors"] = roles.ToJson(role => FrameJson.Of(ActorOf(role.Name, role.State))),
            ["leads"] = roles.Max(role => OrDefault(() => RoleGlance.TermLed(form, role.Name, role.State))),
            ["rows"] = roles.SelectMany(role => RowsOf(subject, form, role.Name, role.State)).ToJson(RowOf),
        };

        ActorFrame ActorOf(string role, object state)
        {
            var tally = OrDefault(() => form.Live.Collects?.Invoke(TurncoatState.Unmask(state), request));
            var actor = Staging.ActorOf(subject.Scenario!.Illustration, form.Live, role, state, tally);
            var own = turnsBack.Where(turn => turn.Where.Role == role && turn.Where.Node == node);
            return actor.Fields.Length > 0 ? actor : actor with { Fields = OrDefault(() => Exchanges.Last(subject.Form.Live, own)) ?? [] };
        }
    }

    public static JsonObject HighlightOf(HighlightKind kind, string text) => new()
    {
        ["kind"] = NameOf(kind),
        ["text"] = Short(text),
    };

    public static string NameOf(HighlightKind kind) =>
        kind switch { HighlightKind.Election => "election", HighlightKind.Decision => "decision", _ => "cut" };

    private static Seq<StateRow> RowsOf(Subject subject, ClusterForm form, string role, object state) =>
        OrDefault(() => RoleGlance.Rows(form, subject.Scenario!.Illustration, role, state));

    private static JsonObject RowOf(StateRow row) => new()
    {
        ["name"] = Short(row.Name),
        ["first"] = row.First,
        ["note"] = row.Cells.Count > StateRow.MaxCells ? $"and {row.Cells.Count - StateRow.MaxCells} more" : Short(row.Note),
        ["shouldAgree"] = row.ShouldAgree,
        ["cells"] = row.Cells.Where((_, place) => place < StateRow.MaxCells).ToJson(cell => new JsonObject
        {
            ["text"] = Short(cell.Text),
            ["group"] = cell.Group,
            ["isPending"] = cell.IsPending,
            ["detail"] = Short(cell.Detail),
            ["place"] = cell.Place is not { } place ? null
                : new JsonObject { ["id"] = place.Id, ["parent"] = place.Parent, ["depth"] = place.Depth, ["isHead"] = place.IsHead },
        }),
    };

    private static string Short(string? text) => SafeText.Shorten(text ?? "", MaxText);

    /// <summary>A form that does not know a state, or asks for a node's settings, costs that part of the picture.</summary>
    private static T? OrDefault<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return default;
        }
    }

    private sealed class NoSettings : ISettings
    {
        public TimeSpan Time(string key) => throw Missing(key);

        public long Bytes(string key) => throw Missing(key);

        public int Number(string key) => throw Missing(key);

        public bool Switch(string key) => throw Missing(key);

        private static FormatException Missing(string key) => new($"A simulated node has no setting {key}.");
    }
}
