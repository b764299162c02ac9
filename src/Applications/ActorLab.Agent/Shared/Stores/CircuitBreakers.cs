using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>After a few failed calls, Akka leaves a store alone for a while, even if its database is back at once.</summary>
internal static class CircuitBreakers
{
    /// <summary>How long that can last for the default journal and snapshot store.</summary>
    public static TimeSpan LongestPause(Config all)
    {
        TimeSpan[] pauses = [Of("journal", akkasSeconds: 30), Of("snapshot-store", akkasSeconds: 60)];
        return AssemblyFallback.Has("Akka.Persistence") ? pauses.Max() : TimeSpan.Zero;

        // Akka adds its own defaults only when the first store starts.
        TimeSpan Of(string kind, int akkasSeconds)
        {
            string?[] sections = [all.GetString($"akka.persistence.{kind}.plugin"), $"akka.persistence.{kind}-plugin-fallback"];
            var settings = sections.Where(one => !string.IsNullOrEmpty(one)).Select(one => $"{one}.circuit-breaker.reset-timeout");
            return settings.FirstOrDefault(all.HasPath) is { } path ? all.GetTimeSpan(path) : TimeSpan.FromSeconds(akkasSeconds);
        }
    }
}
