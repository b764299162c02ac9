using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Cluster;

/// <summary><c>GET /live</c>: what the live page shows of this node. It has one reader, the lab.</summary>
internal sealed class GlimpseApi(LabNode node, ScenarioCatalogue catalogue)
{
    private const int MaxRows = 12;
    private const int MaxTallies = 2;
    private const int MaxText = 120;

    private readonly ConditionalWeakTable<HostedScenario, StrongBox<Seq<StateRow>>> _shown = [];

    /// <summary>With <c>?changes</c> the reader has the last answer, and rows that are the same are left out.</summary>
    public async Task Get(HttpContext context)
    {
        if (!node.Started)
        {
            await ControlApi.Refusal(StatusCodes.Status503ServiceUnavailable, $"{node.Node} is starting.").ExecuteAsync(context).ConfigureAwait(false);
            return;
        }

        var glimpses = new List<Glimpse>();
        foreach (var running in node.Scenarios)
        {
            try
            {
                glimpses.Add(await Of(running, context.Request.Query.ContainsKey("changes")).ConfigureAwait(false));
            }
            catch (Exception e)
            {
                // Forms are users' code: one that throws must not make the whole node look silent.
                _shown.Remove(running);
                glimpses.Add(new Glimpse(running.Plan.Label, "running", null, Short($"It cannot be shown ({e.Message})."), running.Feed?.Gap, [], RecentActivity.None));
            }
        }

        await context.Response.WriteAsJsonAsync(glimpses, NodeJson.Options).ConfigureAwait(false);
    }

    /// <summary><c>GET /live/actor?scenario=LABEL&amp;role=NAME</c>: one actor's state, never ahead of its disk.</summary>
    public async Task GetActor(HttpContext context)
    {
        var query = context.Request.Query;
        var running = node.Started ? node.Scenarios.FirstOrDefault(scenario => scenario.Plan.Label == query["scenario"]) : null;
        var answer = running is not null && await DetailsOf(running, query["role"].ToString()).ConfigureAwait(false) is { } details
            ? Results.Json(details, NodeJson.Options)
            : ControlApi.Refusal(StatusCodes.Status404NotFound, "That actor is not running now, so its state is unknown.");
        await answer.ExecuteAsync(context).ConfigureAwait(false);
    }

    private async Task<ActorDetails?> DetailsOf(HostedScenario running, string role)
    {
        if (catalogue.Find(running.Name) is { OwnActor: { } own, ReadRows: { } read } && own.Role == role)
        {
            return own.DetailsOf(node.System, await read(node, running).ConfigureAwait(false));
        }

        return running.Role(role) is { DurableState: { } state } hosted
            ? ActorDetails.Of(running.Plan.Label, running.Scenario, hosted.Address, state)
            : null;
    }

    private async Task<Glimpse> Of(HostedScenario running, bool onlyChanges)
    {
        var entry = catalogue.Find(running.Name);
        var states = (from role in running.Roles
                      let state = role.DurableState
                      where state is not null
                      select (role.Address.Role, State: ReliableLinks.RoleState(state))).ToList();
        var rows = entry.ReadRows is { } read
            ? await read(node, running).ConfigureAwait(false)
            : [.. states.SelectMany(one => RoleGlance.Rows(entry, running.Scenario.Illustration, one.Role, one.State))];
        var shown = _shown.GetOrCreateValue(running);
        var isSame = onlyChanges && shown.Value == rows;
        shown.Value = rows;
        ActorFrame[] actors = entry.OwnActor is { } own
            ? [own.CardOf(rows)]
            : [.. states.Select(one => CardOf(running, entry.Live, one.Role, one.State))];
        return new Glimpse(
            running.Plan.Label,
            Short(CaptionOf(running.Roles, states.Select(one => entry.Live.Caption(one.State)))),
            states.Max(one => RoleGlance.TermLed(entry, one.Role, one.State)),
            TroubleOf(running) is { } trouble ? SafeText.Shorten(trouble, 400) : null,
            running.Feed?.Gap,
            isSame ? null : [.. rows.Where((_, place) => place < MaxRows).Select(Bounded)],
            running.Activity.Take(entry.Live))
        {
            Actors = JsonNode.Parse(FrameJson.Of(actors)),
            Tallies = [.. actors.Select(actor => actor.Tally).OfType<LiveTally>().Take(MaxTallies)],
            IsTraitor = states.Exists(one => entry.Live.IsTraitor(one.State)),
        };
    }

    private ActorFrame CardOf(HostedScenario running, LiveForm form, string role, object state)
    {
        var actor = Staging.ActorOf(running.Scenario.Illustration, form, role, state, TallyOf(running, form, role, state));
        return running.Role(role)!.LastExchange?.ShownOn(actor, form) ?? actor;
    }

    private LiveTally? TallyOf(HostedScenario running, LiveForm form, string role, object state) => form.Collects is { } collects
        ? running.Request is { } request ? collects(TurncoatState.Unmask(state), request) : null
        : running.Time.IsHeld ? running.Role(role)!.Gathering.Of(state, node.Nodes) : null;

    private static string? TroubleOf(HostedScenario running) =>
        running.Trouble ?? running.Roles.Where(role => role.Broke is not null).Select(role => $"{role.Address} runs again after: {role.Broke}").FirstOrDefault();

    private static string CaptionOf(IReadOnlyList<HostedRole> roles, IEnumerable<string?> captions) =>
        roles.FirstOrDefault(role => !role.Running) is { } down ? down.HaltReason is null ? "recovering" : "halted"
        : captions.FirstOrDefault(caption => caption is not null) ?? roles.Count switch
        {
            0 => "running",
            1 => roles[0].Address.Role,
            _ => $"{roles.Count} roles",
        };

    private static GlimpseRow Bounded(StateRow row)
    {
        var (name, cells, first, note, shouldAgree) = RowFrame.Of(row);
        return new(name, cells, first, note, shouldAgree);
    }

    private static string Short(string? text) => SafeText.Shorten(text ?? "", MaxText);
}
