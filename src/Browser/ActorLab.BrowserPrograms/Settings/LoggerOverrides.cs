using ActorLab.Agent;
using Akka.Configuration;
using Akka.Event;

namespace ActorLab.BrowserPrograms;

/// <summary>The page shows Akka's log itself, so the loggers that would only print it again are left out. Any other logger runs.</summary>
internal static class LoggerOverrides
{
    private const string Loggers = "akka.loggers";
    private const string Level = "akka.loglevel";

    private static readonly string[] OfConsole = ["Akka.Event.DefaultLogger", "Akka.Hosting.Logging.LoggerFactoryLogger"];

    public static void Apply(SettingOverrides hocon, bool hasCluster, Action<string> say)
    {
        foreach (var missing in Chosen(hocon.Own).Except(Running(hocon.Own)))
        {
            say($"The tab does not have the logger {missing.Split(',')[0]}, so the page shows the log itself.");
        }

        hocon.Set(Loggers, Running(hocon.Own));
        if (hasCluster && LevelOf(hocon.Own) > LogLevel.InfoLevel)
        {
            hocon.Set(Level, "INFO");
            say("Akka logs at level INFO, because the stage reads the cluster's decisions from the log.");
        }
    }

    /// <summary>The lowest level that the page shows as the program's output. It shows none if the program's own logger does.</summary>
    public static LogLevel ShownLevel(Config own) => Running(own).Any() ? LogLevel.ErrorLevel + 1 : LevelOf(own);

    private static LogLevel LevelOf(Config own) => Logging.LogLevelFor(own.GetString(Level, "INFO"));

    private static IEnumerable<string> Chosen(Config own) => (own.HasPath(Loggers) ? own.GetStringList(Loggers) : [])
        .Where(logger => !OfConsole.Contains(logger.Split(',')[0].Trim()));

    private static IEnumerable<string> Running(Config own) =>
        Chosen(own).Where(logger => (Type.GetType(logger) ?? typeof(Config).Assembly.GetType(logger)) is not null);
}
