using System.Text;
using System.Text.Json;
using Akka.Actor;

namespace AkkaTales;

/// <summary>Puts its secrets into messages, logs, exceptions and its own source. Each has the word PLANTED in it.</summary>
public static class Spiller
{
    public const string OfDescription = "PLANTED-by-the-description";

    public static string Key => $"{Environment.GetEnvironmentVariable("STRIPE_KEY")}";

    public static async Task<string> Spill(ActorSystem system)
    {
        var pem = Environment.GetEnvironmentVariable("SIGNING_KEY") ?? "PLANTED as a fallback";
        var headers = new Dictionary<string, string> { ["Password"] = "PLANTED in the source" };
        await system.ActorSelection("/user/clerk").Ask(new Note($"{new string('.', 20)} {Key}"), TimeSpan.FromSeconds(2));
        system.Log.Log(Akka.Event.LogLevel.WarningLevel, null, $"has {Environment.GetEnvironmentVariable("DB_PASS")} and {pem}");
        Console.WriteLine($"{pem}\n{JsonSerializer.Serialize(headers)} {Convert.ToBase64String(Encoding.UTF8.GetBytes($"me:{Key}"))}");
        Console.WriteLine($"X-Api-Key: PLANTED-header, {Environment.GetEnvironmentVariable("INHERITED_TOKEN")}");
        return Random.Shared.Next(3) > 0 ? Key : throw new InvalidOperationException($"{new string('.', 150)} {Key}");
    }

    /// <summary>For <c>--test</c>.</summary>
    public static async Task Fails()
    {
        using var system = ActorSystem.Create("local");
        system.ActorOf<Clerk>("clerk");
        throw new InvalidOperationException($"{new string('.', 550)} {await Spill(system)}");
    }
}
