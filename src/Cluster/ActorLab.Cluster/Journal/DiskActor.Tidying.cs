using Akka.Actor;
using Akka.Event;

namespace ActorLab.Cluster;

/// <content>
/// Gives back the room that the disk no longer needs. Checkpoints follow what is written, so a disk that has just dropped its log would
/// keep it in the store until as much was written again. Finding that out means serialising the disk, so it is done only when the role
/// is at rest, and before it stops: the disk is measured, checkpointed if that halves it, and then the store's file is made smaller.
/// </content>
internal sealed partial class DiskActor
{
    /// <summary>A role that writes less than this during a pause is at rest.</summary>
    private const int RestBytes = 64 << 10;

    /// <summary>A pause lasts a second, and longer for a large disk, so that measuring takes a small share of a core.</summary>
    private const double BytesPerSecondOfPause = 16 << 20;

    private readonly List<TaskCompletionSource> _tidyWaiters = [];
    private TidyStep _nextStep;
    private bool _isMeasuring;
    private long _measuredBytes;
    private long _bytesInPause;

    private enum TidyStep
    {
        None,
        Measure,
        Shrink,
    }

    protected override void PostStop()
    {
        _tidyWaiters.ForEach(waiter => waiter.TrySetResult());
        base.PostStop();
    }

    private void WatchForRest(int writtenBytes)
    {
        _bytesInPause += writtenBytes;
        if (!Timers.IsTimerActive(PauseOver.Instance))
        {
            var pause = TimeSpan.FromSeconds(1 + (_measuredBytes / BytesPerSecondOfPause));
            Timers.StartSingleTimer(PauseOver.Instance, PauseOver.Instance, pause);
        }
    }

    private void OnPauseOver()
    {
        var isAtRest = _bytesInPause < RestBytes;
        _bytesInPause = 0;
        if (isAtRest)
        {
            BeginTidying();
        }
        else
        {
            WatchForRest(writtenBytes: 0);
        }
    }

    private void BeginTidying()
    {
        _nextStep = TidyStep.Measure;
        if (_mayHaveLeftovers)
        {
            Clean();
        }

        ContinueTidying();
    }

    private void OnMeasured(long bytes)
    {
        _isMeasuring = false;
        _measuredBytes = bytes;
        if (_underWay is null && _rule.IsWorthwhileFor(bytes))
        {
            BeginCheckpoint();
        }

        ContinueTidying();
    }

    /// <summary>Takes the next step, unless one is under way. Whatever ends a step calls this again.</summary>
    private void ContinueTidying()
    {
        if (_nextStep == TidyStep.None || _isMeasuring || _underWay is not null || _deletionsUnderWay > 0)
        {
            return;
        }

        if (_nextStep == TidyStep.Measure && _rule.IsWorthwhileFor(diskBytes: 0))
        {
            (_nextStep, _isMeasuring) = (TidyStep.Shrink, true);
            var (binding, disk, stored) = (_binding, _disk, _rule.StoredBytes);

            // A disk that cannot be serialised cannot be checkpointed either.
            _ = Task.Run(() => new Measured(binding.WriteDisk(disk).Length)).PipeTo(Self, failure: _ => new Measured(stored));
            return;
        }

        _nextStep = TidyStep.None;
        SqliteJournal.ShrinkFile(Context.System, Journal, [.. _tidyWaiters]);
        _tidyWaiters.Clear();
    }

    /// <summary>Asks for tidying now, whether or not the role is at rest.</summary>
    internal sealed class Tidy : INoSerializationVerificationNeeded
    {
        /// <summary>Completes also if tidying has failed, because that only costs room.</summary>
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private sealed class PauseOver : INoSerializationVerificationNeeded
    {
        public static readonly PauseOver Instance = new();
    }

    private sealed record Measured(long Bytes) : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
