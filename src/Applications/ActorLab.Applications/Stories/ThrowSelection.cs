using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Libraries throw and catch all the time. This picks the throws that explain a failure, and gives them their words.</summary>
internal static class ThrowSelection
{
    /// <returns>The acts without the other throws.</returns>
    public static List<Act> Apply(IReadOnlyList<Act> all)
    {
        var picked = OutOfUsersCode(all).ToHashSet();
        var explained = all.Where(act => act.Kind == ActKind.Failure || picked.Contains(act)).Select(act => act.Request).ToHashSet();
        var ofErrors = all.Where(act => act is { Kind: ActKind.Throw, IsWithinRequest: true }).GroupBy(act => act.Request!)
            .Where(throws => IsServerError(throws.Key) && !explained.Contains(throws.Key));
        foreach (var last in ofErrors.Select(throws => throws.Last()))
        {
            last.Method = "a library";
            picked.Add(last);
        }

        foreach (var act in picked)
        {
            act.Text = $"throws {ValueText.Of(act.Thrown!)}";
        }

        return [.. all.Where(act => act.Kind != ActKind.Throw || picked.Contains(act))];
    }

    /// <summary>Those whose exception has left the user's code where no probe sees it, as from a method that is not asynchronous.</summary>
    private static IEnumerable<Act> OutOfUsersCode(IReadOnlyList<Act> all)
    {
        var seen = all.Where(act => act.Kind == ActKind.Failure).Select(act => act.Thrown).ToHashSet();
        var throws = all.Where(act => act.Kind == ActKind.Throw && !seen.Contains(act.Thrown));
        foreach (var act in throws.DistinctBy(act => (act.Thrown, act.Operation)))
        {
            if (Caller.UsersPlaceOf(act.Thrown!) is var (method, line))
            {
                act.Method = method;
                act.Source = line;
                yield return act;
            }
        }
    }

    private static bool IsServerError(Act request) => request.Call!.End?.Invoke() is CallOutcome.Returned { Value: ['5', _, _] };
}
