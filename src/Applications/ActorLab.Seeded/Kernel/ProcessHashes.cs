using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>
/// The hash codes that .NET randomizes in each process: those of strings, of <see cref="HashCode"/>, and of what is built on those.
/// <see cref="HashCallRewriter"/> leads a program's calls here. The signatures are part of every cached copy: see
/// <see cref="AssemblyCopies.Revision"/>.
/// </summary>
/// <remarks>
/// .NET's own seed stays the same for all simulated processes, because they share its static tables. So only the result changes, and only
/// where the program asks for it.
/// </remarks>
[StackTraceHidden]
internal static class ProcessHashes
{
    /// <summary>Turns a randomized hash code into that of the running process.</summary>
    public static int Salt(int hash) => (int)Dice.Scramble(StaticFields.CurrentHashSalt + (uint)hash);

    /// <summary>Stands for <c>value.GetHashCode()</c>.</summary>
    public static int Of(object value) => SaltIfRandomized(value.GetHashCode(), value);

    /// <summary>The same for a variable whose type is a type parameter.</summary>
    public static int OfVariable<T>(ref T value) => SaltIfRandomized(value!.GetHashCode(), value);

    /// <summary>Stands for <c>comparer.GetHashCode(value)</c>. A comparer of the program's own has its calls rewritten instead.</summary>
    public static int ByComparer<T>(object comparer, T value)
    {
        var hash = ((IEqualityComparer<T>)comparer).GetHashCode(value!);
        return comparer.GetType().Assembly == typeof(object).Assembly ? SaltIfRandomized(hash, value) : hash;
    }

    /// <summary>A value tuple combines its items with <see cref="HashCode"/>. A tuple that is a class does not.</summary>
    public static bool IsRandomized<T>(T value) => value switch
    {
        string or Uri => true,
        ITuple tuple when value is ValueType && tuple.Length > 1 => true,
        ITuple tuple => Enumerable.Range(0, tuple.Length).Any(item => IsRandomized(tuple[item])),
        _ => false,
    };

    private static int SaltIfRandomized<T>(int hash, T value) => IsRandomized(value) ? Salt(hash) : hash;
}
