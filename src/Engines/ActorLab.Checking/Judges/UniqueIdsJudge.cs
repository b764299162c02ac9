namespace ActorLab.Checking;

public sealed class UniqueIdsJudge() : PlainJudge("unique-ids", "No id is handed out twice.", "generate")
{
    public override bool MayBeKeyed => false; // [node counter] is a common id.

    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("attempted", "acknowledged", "doubled");
        var answered = operations.FindAll(one => one.IsOk);
        var (owners, doubled) = (new Dictionary<PlainId, PlainOperation>(answered.Count), new HashSet<PlainId>());
        foreach (var operation in answered.OrderBy(one => one.End))
        {
            var id = operation.Reply.Id();
            if (!owners.TryAdd(id, operation) && doubled.Add(id) && findings.IsFirst(operation))
            {
                findings.Fault(
                    operation, $"The id {operation.Reply.Brief()} was given to {owners[id].Who}, and then again to {operation.Who}.",
                    owners[id]);
            }
        }

        findings.Count("attempted", operations.Count);
        findings.Count("acknowledged", answered.Count);
        findings.Count("doubled", doubled.Count);
        findings.Judged(answered.Count > 1 ? answered.Count : 0);
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) =>
        ($"All {findings["acknowledged"]:N0} ids are different.", "Fewer than two ids were handed out");
}
