using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Tests.Architecture;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Tests.Playground.Parity;

/// <summary>Runs programs under <c>lab simulate --tests</c>. Each becomes a test, which fails if it prints other lines.</summary>
internal static class SimulatedRun
{
    private static readonly string Project = $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <Import Project="{Repository.Root}/tests/fixtures/Suites/Directory.Build.props" />
          <PropertyGroup>
            <AssemblyName>Program</AssemblyName>
            <TreatWarningsAsErrors>false</TreatWarningsAsErrors>
            <ImplicitUsings>disable</ImplicitUsings>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Akka.Cluster.Sharding" Version="{VersionOf(typeof(Akka.Actor.Props))}" />
            <PackageReference Include="Akka.Streams" Version="{VersionOf(typeof(Akka.Actor.Props))}" />
            <PackageReference Include="xunit" Version="{VersionOf(typeof(FactAttribute))}" />
          </ItemGroup>
        </Project>
        """;

    /// <returns>A line for each program that has not printed what it says.</returns>
    public static async Task<List<string>> DifferencesOf(ParityProgram[] programs)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-simulated-").FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "Parity.csproj"), Project);
        await File.WriteAllTextAsync(Path.Combine(folder, "Steps.cs"), ParityProgram.Surroundings);
        await File.WriteAllLinesAsync(Path.Combine(folder, "Programs.cs"), programs.Select(TestOf));
        string[] arguments = ["simulate", "--tests", ".", "--runs=1", "--stall=0", "--shrink-time=0", "--json"];
        using var lab = Process.Start(new ProcessStartInfo("dotnet", [Path.Combine(AppContext.BaseDirectory, "lab.dll"), .. arguments])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        try
        {
            var streams = Task.WhenAll(lab.StandardOutput.ReadToEndAsync(), lab.StandardError.ReadToEndAsync());
            var output = string.Join('\n', await streams.WaitAsync(TimeSpan.FromMinutes(15)));
            var tests = output.Split('\n').Where(line => line.StartsWith('{')).Select(line => JsonNode.Parse(line)!).ToList();
            Assert.True(tests.Count == programs.Length, output);
            return
            [
                .. from program in programs.Index()
                   let test = tests.Single(test => $"{test["name"]}" == $"P{program.Index}.Program.Agrees")
                   where !IsAsExpected(test, program.Item)
                   select $"{program.Item.Name}: {test["sentence"]}",
            ];
        }
        finally
        {
            lab.Kill();
            await lab.WaitForExitAsync();
            Directory.Delete(folder, recursive: true);
        }
    }

    private static bool IsAsExpected(JsonNode test, ParityProgram program) => program.Comments("simulation").SingleOrDefault() switch
    {
        null => (string?)test["status"] == "stable",
        var reason => (string?)test["status"] == "notSimulated" && $"{test["sentence"]}".Contains(reason, StringComparison.Ordinal),
    };

    private static string VersionOf(Type type) => type.Assembly.GetName().Version!.ToString(3);

    /// <summary>The statements get a thread of their own, as those of <c>Main</c> have.</summary>
    private static string TestOf(ParityProgram program, int number)
    {
        var root = CSharpSyntaxTree.ParseText(program.Source).GetCompilationUnitRoot();
        return $$"""
            namespace P{{number}}
            {
                {{root.Usings.ToFullString()}}
                public class Program
                {
                    [Xunit.Fact]
                    public async Task Agrees()
                    {
                        var printed = new System.IO.StringWriter();
                        Console.SetOut(printed);
                        await Task.Factory.StartNew(() => Run().GetAwaiter().GetResult(), TaskCreationOptions.LongRunning);
                        var lines = $"{printed}".Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
                        Xunit.Assert.Equal({{JsonSerializer.Serialize(string.Join(" | ", program.Prints))}}, string.Join(" | ", lines));
                    }

                    private static async Task Run()
                    {
                        {{string.Concat(root.Members.OfType<GlobalStatementSyntax>().Select(part => part.ToFullString()))}}
                    }
                }
                {{string.Concat(root.Members.Where(part => part is not GlobalStatementSyntax).Select(part => part.ToFullString()))}}
            }
            """;
    }
}
