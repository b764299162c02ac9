namespace ActorLab.Applications;

/// <content>A test that crashes its process, as a stack overflow does. That fails under <c>dotnet test</c> too.</content>
internal sealed partial class TestSearch
{
    /// <summary>Each such run costs a process and leaves no steps, so the crash is only confirmed, and not shrunk.</summary>
    /// <returns>Null if it does not crash in a process of its own.</returns>
    private async Task<TestVerdict?> Crashing(Run crashed)
    {
        witness.Renew();
        if (!(await Do(witness, crashed.Job).ConfigureAwait(false)).Crashes)
        {
            return null;
        }

        return Verdict(_runs.Exists(run => run.Passes) ? TestStatus.Flaky : TestStatus.AlwaysFailing, crashed.Outcome.Record.Sentence);
    }
}
