using System.Collections.Immutable;
using System.Diagnostics;
using System.Reflection;
using System.Text.RegularExpressions;

namespace ActorLab.Agent;

/// <summary>Tells what an exception says about the program in which it was thrown.</summary>
internal static partial class Exceptions
{
    private static ImmutableDictionary<Assembly, bool> _isOfProgram = ImmutableDictionary<Assembly, bool>.Empty;

    /// <summary>A program's own namespaces may begin like Akka's.</summary>
    public static bool IsOfAkka(Type? type) => type?.Namespace?.StartsWith("Akka.", StringComparison.Ordinal) == true
        && !ImmutableInterlocked.GetOrAdd(ref _isOfProgram, type.Assembly, CurrentProcess.IsOfProgram);

    /// <summary>The innermost cause's type and first line.</summary>
    public static string Describe(Exception thrown)
    {
        var cause = CausesOf(thrown).Last();
        return $"{cause.GetType().Name}: {cause.Message.Split('\n')[0].TrimEnd('.', '\r')}";
    }

    public static bool IsOfSerializer(Exception? thrown) => CausesOf(thrown).Any(cause => Serializer().IsMatch(cause.GetType().Name)
        || (cause is not ObjectDisposedException && ClassesIn(cause).Any(type => type?.Namespace == "Akka.Serialization")));

    /// <summary>Whether it tells of a network or a database that has failed.</summary>
    public static bool IsFromOutside(Exception thrown) => CausesOf(thrown).Any(cause => cause
        is IOException or System.Net.Sockets.SocketException or HttpRequestException or System.Data.Common.DbException
        or TimeoutException or OperationCanceledException or Akka.Actor.AskTimeoutException or Akka.Pattern.OpenCircuitException);

    /// <summary>
    /// Akka's actors throw on purpose when a peer, a store or a time limit has let them down, so that their supervisor starts them anew.
    /// They use general types for some of that, so only the words tell.
    /// </summary>
    public static bool IsGivingUp(Exception thrown) => IsFromOutside(thrown) || CausesOf(thrown).Any(cause =>
        cause.GetType().Namespace?.Split('.') is ["Akka", "Remote", ..] or ["DotNetty", ..]
        || GivingUp().IsMatch($"{cause.GetType().Name} {Values().Replace(cause.Message, "")}"));

    /// <summary>Whether all code that it has passed through is Akka's or .NET's. A child's failure that was escalated is not.</summary>
    public static bool IsThrownByAkka(Exception thrown) => CausesOf(thrown).SelectMany(ClassesIn)
        .All(type => type is null || IsOfAkka(type) || type.Namespace?.Split('.') is ["System" or "ActorLab", ..]);

    private static IEnumerable<Type?> ClassesIn(Exception thrown) =>
        new StackTrace(thrown).GetFrames().Select(frame => frame.GetMethod()?.DeclaringType);

    private static IEnumerable<Exception> CausesOf(Exception? thrown)
    {
        for (; thrown is not null; thrown = thrown.InnerException)
        {
            yield return thrown;
        }
    }

    [GeneratedRegex(@"\[[^\]]*\]")]
    private static partial Regex Values();

    [GeneratedRegex("Serializ|^Json|InvalidProtocolBuffer|OversizedPayload")]
    private static partial Regex Serializer();

    [GeneratedRegex(
        @"\btime[ds]? ?out\b|stuck|DeathPact|ActorKilled|store.*(failed|crashed)|\blease\b|\bterminat(ed|ing)\b", RegexOptions.IgnoreCase)]
    private static partial Regex GivingUp();
}
