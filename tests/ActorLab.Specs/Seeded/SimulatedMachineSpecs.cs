using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>
/// A program without Akka.NET, with web servers that call each other, a SQLite file, a service, and a host that is missing.
/// </summary>
[Trait("Tier", "CI")]
public sealed class SimulatedMachineSpecs : IDisposable
{
    private static readonly string Description = $"{typeof(Numbers).Assembly.Location}#{typeof(Numbers).FullName}";

    private readonly Workplace _here = new();

    [StraceFact]
    public async Task It_holds_and_touches_neither_a_real_network_nor_its_own_folder()
    {
        var lab = OwnProgram.StartInfo(["simulate", "--app", Description, "--runs", "6", "--threads", "1"]);
        string[] trace = ["--follow-forks", "--seccomp-bpf", "--output=calls", "--trace=connect,bind,sendto,sendmsg,sendmmsg,execve"];
        var output = await _here.Run(0, new ProcessStartInfo("strace", [.. trace, lab.FileName, .. lab.ArgumentList]));

        Assert.Matches(@"has no logs.example:5341, .* through HttpClient.PostAsync in Program.Report \(Program.cs, line \d+\)", output);
        var calls = await File.ReadAllTextAsync(Path.Combine(_here.Folder, "calls"));
        Assert.Contains("simulation-worker", calls, StringComparison.Ordinal);
        Assert.DoesNotContain("AF_INET", calls, StringComparison.Ordinal);
        Assert.Empty(
            Directory.GetFiles(Apps.Source("WebNodes"), "*.db*", SearchOption.AllDirectories));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Without_its_file_it_loses_data_in_a_crash() => Assert.Contains(
        "Set numbers",
        await _here.Lab(1, "simulate", "--app", Description, "--arg=forgetful", "--faults=crash=3s", "--runs=9", "--shrink-time=0"),
        StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_static_field_does_not_hide_the_loss() => Assert.Contains(
        "Set numbers",
        await _here.Lab(1, "simulate", "--app", Description, "--arg=static", "--faults=crash=3s", "--runs=9", "--shrink-time=0"),
        StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_check_sees_the_work_of_a_service_whose_answer_was_lost() => Assert.Matches(
        @"(?s)Bills match.*bills.example loses its answers.*bills.example handles POST /\d+ from n\d; its answer is lost",
        await _here.Lab(1, "simulate", "--app", $"{Description}WithBills", "--faults=service.lost", "--runs=9", "--threads=1"));

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Real_processes_do_not_get_a_description_with_a_service() =>
        Assert.Contains("would reach the real one", await _here.Lab(2, "test", "--app", Description), StringComparison.Ordinal);

    public void Dispose() => _here.Dispose();

    private class Numbers : ClusterApp
    {
        public Numbers()
        {
            Nodes<WebNodes.Program>(3);
            Service("bills.example", request => new { Billed = request.Path });
            Set("numbers", keys: 2,
                add: async (node, key, number) => (await node.Http.PostAsync($"{key}/{number}", null)).EnsureSuccessStatusCode(),
                read: async (node, key) => await node.Http.GetFromJsonAsync<long[]>(key) ?? []);
        }
    }

    private sealed class NumbersWithBills : Numbers
    {
        public NumbersWithBills() => Finally("Bills match", async (node, _) =>
        {
            var stored = await Task.WhenAll(Enumerable.Range(0, 2).Select(key => node.Http.GetFromJsonAsync<long[]>($"numbers-{key}")));
            return node.Received("bills.example").Count > stored.Sum(set => set!.Length) ? "A number was billed, but not stored." : null;
        });
    }

    private sealed class StraceFactAttribute : FactAttribute
    {
        public StraceFactAttribute() => Skip = File.Exists("/usr/bin/strace") ? null : "It needs strace.";
    }
}
