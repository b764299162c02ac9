using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Does the one job of a worker for <c>lab describe</c>. Nobody repeats that run, so it needs no warm-up.</summary>
internal sealed class SurveyJobs(JobRunner runner) : IJobs
{
    public void WarmUp()
    {
    }

    public object Do(Job job)
    {
        var run = new SurveyRun((SurveyJob)job);
        try
        {
            return run.Result(runner.WarmUp(run.Play)?.Message);
        }
        catch (Exception e) when (e is CannotSimulate or Escaped)
        {
            return run.Result(e.Message);
        }
    }
}
