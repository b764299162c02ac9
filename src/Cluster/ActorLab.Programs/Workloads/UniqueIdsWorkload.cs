using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

public sealed class UniqueIdsWorkload(WorkloadOptions options) : ProgramWorkload(options)
{
    private static readonly AnswerField Id = new("id", "\"any JSON\"");
    private static readonly PlainCall Generate = new("generate");

    public override string Promise => "No id is handed out twice, by any node.";

    public override Claim Claim => Claim.Plain("Unique Ids", "unique-ids", new());

    protected override bool ReplacesClients => false;

    protected override Call Draw(Address client, Random dice) =>
        Ask(client, Generate, new() { ["type"] = "generate" }, Id, id => new(Outcome.Ok, id.Value()));
}
