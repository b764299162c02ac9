using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorLab.Cluster;

/// <summary>
/// Linux's policy for threads that are in no hurry (SCHED_BATCH of sched(7)): one that is woken waits for its turn, and does not
/// interrupt a thread that runs. A message wakes several threads on its way through a node; each would take the processor from
/// the one that still has messages to send. It takes no privilege, and costs no share of the processor.
/// </summary>
internal static class BatchScheduling
{
    private const string Threads = "/proc/self/task";
    private const int Policy = 3; // SCHED_BATCH

    private static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Sets it for all threads of this process, again and again: new threads mostly inherit it, but some that .NET adds to its pool under
    /// load have the normal policy.
    /// </summary>
    /// <returns>Null where the system has no such policy or does not allow it: nothing depends on it.</returns>
    public static System.Threading.Timer? Keep() => Set() ? new(_ => Set(), null, RenewEvery, RenewEvery) : null;

    private static bool Set()
    {
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        var allowed = false;
        try
        {
            foreach (var thread in Ids())
            {
                allowed |= SetScheduler(thread, Policy, 0) == 0; // no: it has ended, or none may
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Nobody may look at the threads here.
        }

        return allowed;
    }

    private static IEnumerable<int> Ids() =>
        Directory.GetDirectories(Threads).Select(path => int.Parse(Path.GetFileName(path), CultureInfo.InvariantCulture));

    /// <param name="thread">Its number.</param>
    /// <param name="policy">One of sched.h.</param>
    /// <param name="priority">A <c>struct sched_param</c>, which has nothing but this.</param>
    /// <returns>0, or -1.</returns>
    [DllImport("libc", EntryPoint = "sched_setscheduler")]
    private static extern int SetScheduler(int thread, int policy, in int priority);
}
