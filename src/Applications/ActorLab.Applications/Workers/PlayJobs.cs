using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Does the jobs of a worker whose runs a person plays.</summary>
/// <param name="storms">Makes the runs.</param>
/// <param name="exchange">Sends an answer to the lab, and waits for the next job.</param>
internal sealed class PlayJobs(StormJobs storms, Func<object, Job> exchange) : IJobs
{
    /// <summary>A program that does not start fails again in its first run, where the page can show what it has done until then.</summary>
    public void WarmUp()
    {
        try
        {
            storms.WarmUp();
        }
        catch (Exception e) when (e is CannotSimulate or Escaped && !World.Current.IsStuck)
        {
            // That run says why.
        }
    }

    public object Do(Job job)
    {
        var pilot = new RunPilot(answer => ((OrderJob)exchange(answer)).Order);
        var outcome = storms.Do(((PlayJob)job).Run, pilot);
        pilot.ServeAfter(outcome);
        return outcome;
    }
}
