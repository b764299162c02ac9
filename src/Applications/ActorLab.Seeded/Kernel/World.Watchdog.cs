using System.Diagnostics;

namespace ActorLab.Seeded;

// The thread that called Run watches the run in real time, and finds out where a step that never ends has got to.
public sealed partial class World
{
    private const int RemarkEverySeconds = 15;
    private const int BlockedAfterSeconds = 3;

    /// <summary>A process that uses less of a processor than this in a second is waiting, and not just slow.</summary>
    private static readonly TimeSpan IdleCpu = TimeSpan.FromMilliseconds(15);

    private volatile bool _waitsOutside;
    private volatile bool _standsStill;

    /// <summary>Receives the sentence that explains the death of the real process, should it die now.</summary>
    public static Action<string>? LastWords { get; set; }

    /// <summary>Whether the real process is waiting for an assembly to be rewritten. No limit counts that time.</summary>
    public static bool IsLoading { get; set; }

    /// <summary>How much real time one step may take.</summary>
    public int StepLimitSeconds { get; set; } = 30;

    /// <summary>How much real time the whole run may take; null for any.</summary>
    public int? RunLimitSeconds { get; set; }

    /// <summary>Waits for another real process, in no virtual time. The work must have a time limit of its own.</summary>
    public T WaitOutside<T>(Func<T> work)
    {
        _waitsOutside = true;
        try
        {
            return HookSwitch.Outside(work);
        }
        finally
        {
            _waitsOutside = false;
        }
    }

    /// <summary>Waits for a person, at a breakpoint. No limit counts that time.</summary>
    public T StandStill<T>(Func<T> wait)
    {
        _standsStill = true;
        try
        {
            return HookSwitch.Outside(wait);
        }
        finally
        {
            _standsStill = false;
        }
    }

    /// <returns>Null when the run is over. Otherwise it is stuck, and this says where.</returns>
    private Escaped? Watch()
    {
        var (seen, cpu) = (-1L, TimeSpan.Zero);
        var (still, idle) = (0.0, 0);
        var second = 0;
        while (!_finished.Wait(TimeSpan.FromSeconds(1)))
        {
            if (IsLoading || _standsStill)
            {
                second = _standsStill ? 0 : second; // A person may play a run for any time.
                continue;
            }

            second++;
            var progress = Log.Count - _strands.Count;
            var used = Environment.CpuUsage.TotalTime - cpu;

            // On a busy machine, a step that is only slow gets a part of each second.
            var counted = used < IdleCpu ? 1 : Math.Min(1, used.TotalSeconds);
            still = progress == seen && !Debugger.IsAttached ? still + counted : 0;
            idle = still > 0 && !_waitsOutside && used < IdleCpu ? idle + 1 : 0;
            (seen, cpu) = (progress, Environment.CpuUsage.TotalTime);
            if (idle == BlockedAfterSeconds && BlockedConstructor() is { } place)
            {
                return new Escaped($"{Process.Title} waits for a static constructor that blocks{place}, which a simulation cannot "
                    + "control: move that wait out of the constructor, into a Lazy<T> for example.");
            }

            if (still >= StepLimitSeconds)
            {
                // Asking for the place can crash the real process, so the sentence goes out without it first.
                LastWords?.Invoke(NeverWaits($" ({Log.Current})"));
                return new Escaped(NeverWaits(PlaceOf(_strand.Thread) ?? $" ({Log.Current})"));
            }

            if (second >= RunLimitSeconds && !Debugger.IsAttached)
            {
                return new Escaped($"One run takes more than {second} s of real time, and is at step {Log.Count:N0}: {Log.Current}.");
            }

            if (second % RemarkEverySeconds == 0)
            {
                Remark?.Invoke($"a long run is at step {Log.Count:N0}: {Log.Current}");
            }
        }

        return null;
    }

    private string NeverWaits(string place) => $"{Process.Title} has run for {StepLimitSeconds} s of real time without waiting{place}, "
        + "and no other thread gets a turn meanwhile: "
        + "give that loop a Thread.Yield or a wait, or replace the native call that it hangs in.";

    /// <summary>.NET makes a second thread wait for a type's constructor in native code, where the simulation cannot see it.</summary>
    private string? BlockedConstructor() => _strands.ToList().Where(strand => strand != _strand && strand.Owner is not null)
        .Select(strand => strand.Ask(() => new StackTrace(fNeedFileInfo: true)))
        .Where(Caller.HasStaticConstructor)
        .Select(Caller.In).FirstOrDefault();

    /// <summary>.NET gives no stack of another thread. So the thread is aborted, and stopped for good where it throws.</summary>
    /// <returns>Null if it is in native code.</returns>
    private static string? PlaceOf(Thread thread)
    {
        var place = new TaskCompletionSource<string>();
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
        {
            if (thrown.Exception is ThreadAbortException)
            {
                HookSwitch.IsOn = false;
                place.TrySetResult(Caller.Here());
                Thread.Sleep(Timeout.Infinite);
            }
        };
        new Thread(() => DotNetInternals.Abort(thread)) { IsBackground = true }.Start();
        return place.Task.Wait(TimeSpan.FromSeconds(10)) ? place.Task.Result : null;
    }
}
