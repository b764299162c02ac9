using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>All of one actor's state at the moment that is shown, and the class of its role.</summary>
internal static class ActorDetails
{
    private const int MaxFields = 60;
    private const int MaxValue = 300;

    public static JsonObject Of(Run run, string actor)
    {
        var role = run.Now.Scene.States.FirstOrDefault(known => $"{known.Address}" == actor)
            ?? throw new BadInput($"There is no actor {SafeText.Shorten(actor, 60)}.");
        var state = TurncoatState.Unmask(ReliableLinks.RoleState(role.State));
        return new JsonObject
        {
            ["path"] = $"/user/{run.Subject.Form.Name}/{role.Address.Role}",
            ["type"] = run.Subject.Scenario!.RoleAt(role.Address).RoleType.Name.Split('`')[0],
            ["fields"] = Canonical.ChangesWithoutBefore(null, state).AsEnumerable().Take(MaxFields)
                .ToJson(field => new JsonObject { ["name"] = field.Path, ["text"] = SafeText.Shorten(field.After, MaxValue) }),
        };
    }
}
