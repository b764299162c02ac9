namespace ActorLab.Playground;

/// <summary>What the users of a watched run have asked for, as a workload that the checker can submit.</summary>
internal static class AskedOperations
{
    /// <summary>The operations so far, and then those of the scenario that are still to come.</summary>
    public static Seq<PlannedOperation> Of(Run run)
    {
        var asked = (from moment in run.Now.Path()
                     from turn in moment.Scene.Turns
                     where turn.Input is Input.Deliver deliver && deliver.Sender == Address.Outside
                     select new PlannedOperation(turn.Where, turn.Received!)).ToList();
        var toCome = run.Subject.Scenario!.Workload.ToList();
        foreach (var operation in asked)
        {
            toCome.Remove(operation);
        }

        return [.. asked, .. toCome];
    }

    /// <param name="algorithms">The algorithm of the run.</param>
    /// <param name="steered">A setup that has a <see cref="Setup.Origin"/>.</param>
    public static Seq<PlannedOperation> OfOrigin(AlgorithmSet algorithms, Setup steered)
    {
        var origin = steered.Origin!;
        var run = WatchedRun.Of(algorithms, Setup.Read(origin.Object("setup")) with { Name = steered.Name, Values = steered.Values });
        origin.List("moves").Texts("A way").ForEach(run.Restore);
        return Of(run);
    }
}
