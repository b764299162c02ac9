using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground.Parity;

/// <summary>
/// One of the programs in this folder's text files. Each begins with <c>## its name</c>. The line after that has what it prints, with
/// <c> | </c> between the lines. A comment <c>// shows:</c> has text that the page must show too, and <c>// stops:</c> the reason with
/// which the tab must end the run instead. <c>// simulation:</c> is that reason for the simulated machine.
/// </summary>
internal sealed record ParityProgram(string Name, string[] Prints, string Source)
{
    /// <summary>What all of them have beside their own text.</summary>
    public const string Surroundings = """
        global using System;
        global using System.Collections.Generic;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Akka.Actor;
        global using static Steps;
        public static class Steps
        {
            public static readonly TimeSpan Long = TimeSpan.FromSeconds(60), Short = TimeSpan.FromSeconds(3);
            public static ActorSystem Start(string hocon = "") =>
                ActorSystem.Create("test", hocon + "\nakka { loglevel = OFF, stdout-loglevel = OFF }");
            public static void Say(object line) => Console.WriteLine(line);
            public static TaskCompletionSource Signal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
            public static async Task Hear(IActorRef actor, object question)
            {
                try { Say(await actor.Ask(question, Short)); }
                catch (Exception error) { Say(error is AskTimeoutException ? "no answer" : error.GetType().Name); }
            }
            public static string Try(Func<object> work)
            {
                try { return $"{work()}"; }
                catch (Exception error) { return error.GetType().Name; }
            }
        }
        """;

    public static Dictionary<string, ParityProgram> All { get; } = Directory
        .GetFiles(Path.Combine(Repository.Root, "tests", "ActorLab.Playground.Tests", "Parity"), "*.txt").Order()
        .SelectMany(path => $"\n{File.ReadAllText(path).ReplaceLineEndings("\n")}".Split("\n## ").Skip(1))
        .Select(text => text.Split('\n', 3))
        .ToDictionary(parts => parts[0], parts => new ParityProgram(parts[0], parts[1].Split(" | "), parts[2]));

    public Dictionary<string, string> Files => FilesOf(Source);

    public static Dictionary<string, string> FilesOf(string source) => new() { ["Program.cs"] = source, ["Steps.cs"] = Surroundings };

    public IEnumerable<string> Comments(string word) =>
        Source.Split($"// {word}: ").Skip(1).Select(rest => rest.Split('\n')[0]);
}
