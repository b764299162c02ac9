using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Diagnostics.Tracing;

namespace ActorLab.Seeded;

/// <summary>
/// .NET keeps the listeners of traces and metrics in static lists, which all simulated processes share. Here each ends with its process.
/// </summary>
internal static class ListenerHooks
{
    private const string Library = "System.Diagnostics.DiagnosticSource";

    /// <summary>It hears only the activities of its own process.</summary>
    [Hook("System.Diagnostics.ActivitySource", "AddActivityListener(ActivityListener)", Library, IsBefore = true)]
    public static void AddActivityListener(ref ActivityListener listener)
    {
        var world = World.Current;
        var owner = world.Process;
        var (sample, sampleById) = (listener.Sample, listener.SampleUsingParentId);
        listener.Sample = sample is null ? null : (ref options) => IsOwn() ? sample(ref options) : ActivitySamplingResult.None;
        listener.SampleUsingParentId =
            sampleById is null ? null : (ref options) => IsOwn() ? sampleById(ref options) : ActivitySamplingResult.None;
        listener.ActivityStarted = OnlyOwn(listener.ActivityStarted);
        listener.ActivityStopped = OnlyOwn(listener.ActivityStopped);
        owner.ReleaseAtEnd(listener.Dispose);

        bool IsOwn() => HookSwitch.IsOn && world.Process == owner;

        Action<Activity>? OnlyOwn(Action<Activity>? hear) => hear is null ? null : activity =>
        {
            if (IsOwn())
            {
                hear(activity);
            }
        };
    }

    [Hook("System.Diagnostics.Metrics.MeterListener", "Start()", Library, IsBefore = true)]
    public static void StartMeterListener(object self)
    {
        var listener = (MeterListener)self;
        World.Current.Process.ReleaseAtEnd(() =>
        {
            listener.MeasurementsCompleted = null; // that is the program's code
            listener.Dispose();
        });
    }

    [Hook("System.Diagnostics.Tracing.EventListener", ".ctor()", IsBefore = true)]
    public static void CreateEventListener(object listener) =>
        World.Current.Process.ReleaseAtEnd(() => DisposeQuietly((EventListener)listener));

    /// <summary>Every process makes its static sources again. One of an earlier run would keep its name, and still be asked.</summary>
    [Hook(DotNetInternals.NewEventSource, IsBefore = true)]
    public static void CreateEventSource(IDisposable source, ref Guid id, ref string name, ref string[]? traits)
    {
        if (IsOfProcess())
        {
            World.Current.Process.ReleaseAtEnd(() => DisposeQuietly(source));
        }
    }

    /// <inheritdoc cref="CreateEventSource"/>
    [Hook(DotNetInternals.NewMeter, IsBefore = true)]
    public static void CreateMeter(
        IDisposable meter, ref string name, ref string? version, ref object? tags, ref object? scope, ref string? url)
    {
        if (IsOfProcess())
        {
            World.Current.Finished += () => DisposeQuietly(meter);
        }
    }

    [Hook(DotNetInternals.SubscribeToListeners, IsBefore = true)]
    public static void SubscribeToListeners(object all, ref IObserver<DiagnosticListener> observer) =>
        observer = new OwnObserver(observer, World.Current.Process);

    /// <summary>What the static constructor of a shared type makes must last for all processes.</summary>
    private static bool IsOfProcess() => World.Current.Process.Assemblies is not null && !HookSwitch.Outside(Caller.IsStaticConstructor);

    private static void DisposeQuietly(IDisposable listener)
    {
        try
        {
            listener.Dispose();
        }
        catch (Exception)
        {
            // The program's override may not expect this call.
        }
    }

    /// <summary>Is told only of the sources that its own process creates.</summary>
    private sealed class OwnObserver : IObserver<DiagnosticListener>
    {
        private (IObserver<DiagnosticListener> Observer, SimulatedProcess Process)? _owner;

        public OwnObserver(IObserver<DiagnosticListener> observer, SimulatedProcess process)
        {
            _owner = (observer, process);
            process.ReleaseAtEnd(() => _owner = null);
        }

        public void OnNext(DiagnosticListener value)
        {
            if (_owner is var (observer, process) && World.Current.Process == process)
            {
                observer.OnNext(value);
            }
        }

        public void OnError(Exception error)
        {
        }

        public void OnCompleted()
        {
        }
    }
}
