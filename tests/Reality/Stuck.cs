using System.Runtime.CompilerServices;

namespace Reality;

/// <summary>Code that a real machine runs, and a simulation cannot. Its static constructor is not rewritten.</summary>
public static class Stuck
{
    private static long _rounds;

    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void Spin()
    {
        while (Volatile.Read(ref _rounds) >= 0)
        {
            _rounds++;
        }
    }

    public static int ReadSetting() => Settings.Value;

    private static class Settings
    {
        public static readonly int Value;

        static Settings()
        {
            Thread.Sleep(10);
            Value = 1;
        }
    }
}
