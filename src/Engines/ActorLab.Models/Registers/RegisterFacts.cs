namespace ActorLab.Models;

/// <summary>The states of the registers' roles, in words.</summary>
internal static class RegisterFacts
{
    public static IEnumerable<string?> Of(object state) => state switch
    {
        RegisterClientState client => [client.Awaiting is { } request ? $"waits for the answer to request {request}" : "has finished"],
        SingleCopyRegister.State server => [$"holds {server.Value ?? "nothing"}"],
        Abd.State(var (version, value), var phase) =>
            [$"holds {value ?? "nothing"} as version {version.Writes}.{version.Server}", OfPhase(phase)],
        RegisterPaxos.State server =>
        [
            $"is in ballot {server.Ballot.Round}.{server.Ballot.Leader}",
            server.Prepares.IsEmpty ? null : $"has promises from {string.Join(", ", server.Prepares.Keys)}",
            server.Accepts.IsEmpty ? null : $"has acceptances from {string.Join(", ", server.Accepts)}",
            server.Accepted is { } vote ? $"has {(server.IsDecided ? "decided" : "accepted")} {vote.Proposal.Value}" : null,
        ],
        _ => [],
    };

    private static string OfPhase(Abd.Phase? phase) => phase switch
    {
        Abd.Phase.Querying querying => $"knows the versions of {string.Join(", ", querying.Responses.Keys)}",
        Abd.Phase.Recording recording => $"has acknowledgements from {string.Join(", ", recording.Acks)}",
        _ => "has no open request",
    };
}
