using ActorLab.Core.Figures;

namespace ActorLab.Core;

/// <summary>All of one actor's state, whichever host runs it.</summary>
/// <param name="Path">As an Akka actor.</param>
/// <param name="Type">The class of its role.</param>
/// <param name="Disk">What survives a crash.</param>
/// <param name="Memory">The rest of its state.</param>
/// <param name="Source">The text of its role's file. Only a lab has it, and only for the built-in algorithms.</param>
public sealed record ActorDetails(string Path, string Type, FieldFrame[] Disk, FieldFrame[] Memory, string? Source = null)
{
    private const int MaxFields = 60;
    private const int MaxItems = 12;
    private const int MaxValue = 300;
    private const string DiskPrefix = "Disk.";

    /// <param name="supervisor">The name of the actor above the scenario's roles.</param>
    /// <param name="scenario">What runs.</param>
    /// <param name="address">One of its roles.</param>
    /// <param name="state">That role's.</param>
    public static ActorDetails Of(string supervisor, Scenario scenario, Address address, object state)
    {
        var disk = new List<FieldFrame>();
        var memory = new List<FieldFrame>();
        foreach (var (path, _, text) in Canonical.ChangesWithoutBefore(null, TurncoatState.Unmask(ReliableLinks.RoleState(state))))
        {
            if (path.Split('.', '[', '{')[0] != "Disk")
            {
                memory.Add(FieldOf(path, text));
            }
            else if (!text.StartsWith(nameof(NoDisk), StringComparison.Ordinal))
            {
                disk.Add(FieldOf(path.StartsWith(DiskPrefix, StringComparison.Ordinal) ? path[DiskPrefix.Length..] : path, text));
            }
        }

        var type = MessageNames.NameOf(scenario.RoleAt(address).RoleType);
        return new($"/user/{supervisor}/{address.Role}", type, Bounded(disk), Bounded(memory));
    }

    public static FieldFrame FieldOf(string name, string text) =>
        new(SafeText.Shorten(name, MaxValue), SafeText.Shorten(text, MaxValue), FigureJson.NameOf(Ink.Plain));

    /// <summary>A long log or a large store shows its last items only, so that it does not hide the fields after it.</summary>
    private static FieldFrame[] Bounded(List<FieldFrame> fields)
    {
        var shown = new List<FieldFrame>();
        foreach (var items in fields.GroupBy(field => field.Name.Split('[', '{')[0]))
        {
            if (items.Count() > MaxItems)
            {
                shown.Add(FieldOf(items.Key, $"{items.Count()} items; the last {MaxItems} follow"));
            }

            shown.AddRange(items.TakeLast(MaxItems));
        }

        return shown.Count <= MaxFields ? [.. shown] : [.. shown.Take(MaxFields), FieldOf("", $"and {shown.Count - MaxFields} more")];
    }
}
