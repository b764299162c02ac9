using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary><c>ThreadPool.RegisterWaitForSingleObject</c>. A simulated thread does the waiting, as one of .NET's does in reality.</summary>
internal static class RegisteredWaitHooks
{
    private static readonly ConditionalWeakTable<object, Registration> Registrations = [];

    [Hook(DotNetInternals.RegisterWait)]
    public static RegisteredWaitHandle Register(
        WaitHandle handle, WaitOrTimerCallback callback, object? state, uint millis, bool isOnce, bool flows)
    {
        ArgumentNullException.ThrowIfNull(handle);
        ArgumentNullException.ThrowIfNull(callback);
        var registration = new Registration(handle, timedOut => callback(state, timedOut), flows ? ExecutionContext.Capture() : null);
        new Thread(() => registration.Wait((int)millis, isOnce)) { IsBackground = true, Name = ".NET TP Wait" }.UnsafeStart();

        using var outside = new HookSwitch.Off();
        var registered = (RegisteredWaitHandle)RuntimeHelpers.GetUninitializedObject(typeof(RegisteredWaitHandle));
        Registrations.Add(registered, registration);
        return registered;
    }

    [Hook("System.Threading.RegisteredWaitHandle", "Unregister(WaitHandle)")]
    public static bool Unregister(object self, WaitHandle? done) =>
        HookSwitch.Outside(() => Registrations.TryGetValue(self, out var found) ? found : null) is { } registration
            ? registration.End(done)
            : HookSwitch.Outside(() => ((RegisteredWaitHandle)self).Unregister(done));

    private sealed class Registration
    {
        private readonly WaitHandle _handle;
        private readonly Action<bool> _callback;
        private readonly ExecutionContext? _context;
        private EventWaitHandle? _done;
        private int _callbacks;
        private bool _hasEnded;

        public Registration(WaitHandle handle, Action<bool> callback, ExecutionContext? context)
        {
            _handle = handle;
            _callback = callback;
            _context = context;

            // The program may dispose of the handle while it is registered.
            var isKept = false;
            handle.SafeWaitHandle.DangerousAddRef(ref isKept);
        }

        public void Wait(int millis, bool isOnce)
        {
            do
            {
                var isSignalled = IsOver() || World.Current.Wait([_handle.SafeWaitHandle, this], IsOver, millis);
                if (_hasEnded)
                {
                    break;
                }

                _callbacks++;
                ThreadPool.UnsafeQueueUserWorkItem(_ => Call(timedOut: !isSignalled), null);
                if (!isOnce)
                {
                    World.Current.Sleep(1); // a handle that stays signalled must not keep the time from passing
                }
            }
            while (!isOnce);
            _handle.SafeWaitHandle.DangerousRelease();

            bool IsOver() => _hasEnded || HookSwitch.Outside(() => _handle.WaitOne(0));
        }

        /// <param name="done">Is set when the last callback has returned.</param>
        /// <returns>False if it had been ended before.</returns>
        public bool End(WaitHandle? done)
        {
            if (_hasEnded)
            {
                return false;
            }

            _hasEnded = true;
            _done = done as EventWaitHandle;
            World.Current.Signal(this);
            SetIfDone();
            return true;
        }

        private void Call(bool timedOut)
        {
            if (_context is null)
            {
                _callback(timedOut);
            }
            else
            {
                ExecutionContext.Run(_context, _ => _callback(timedOut), null);
            }

            _callbacks--;
            SetIfDone();
        }

        private void SetIfDone()
        {
            if (_callbacks == 0 && _done is { SafeWaitHandle.IsClosed: false })
            {
                _done.Set();
            }
        }
    }
}
