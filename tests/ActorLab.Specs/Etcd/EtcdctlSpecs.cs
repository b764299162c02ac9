using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Etcd;

/// <summary>Debian's etcdctl, as it is, against a lab.</summary>
[Trait("Tier", "CI")]
public sealed class EtcdctlSpecs
{
    [ProgramFact("etcdctl", "etcd-client")]
    public async Task Etcdctl_puts_gets_deletes_compares_and_asks_for_status_and_members()
    {
        await using var lab = await LabProcess.Start("--nodes=3", "--etcd=0");
        var all = string.Join(',', lab.Run.Nodes.Select(node => $"127.0.0.1:{node.ClientPort}"));
        var user = $"lab:{LabToken.Read(lab.Run.TokenFile)}";

        Assert.Equal((0, "OK"), await Etcdctl(all, user, "", "put", "greeting", "hello"));
        Assert.Equal((0, "greeting\nhello"), await Etcdctl(all, user, "", "get", "greeting"));
        Assert.Equal((0, "OK"), await Etcdctl(all, user, "", "put", "a/1", "x"));
        Assert.Equal((0, "OK\na/1\nx"), await Etcdctl(all, user, "", "put", "a/1", "y", "--prev-kv"));
        Assert.Equal((0, "a/1\ny"), await Etcdctl(all, user, "", "get", "--prefix", "a/"));
        Assert.Equal((0, "SUCCESS\n\nOK\n\ngreeting\nbye"), await Etcdctl(
            all, user, "mod(\"greeting\") > \"0\"\nvalue(\"greeting\") = \"hello\"\n\nput greeting bye\nget greeting\n\nget a/1\n\n", "txn"));
        Assert.Equal((0, "FAILURE\n\na/1\ny"), await Etcdctl(all, user, "version(\"greeting\") = \"1\"\n\nput greeting no\n\nget a/1\n\n", "txn"));
        Assert.Equal((0, "1"), await Etcdctl(all, user, "", "del", "a/1"));
        Assert.Equal((0, ""), await Etcdctl(all, user, "", "get", "a/1"));
        Assert.Equal((0, "greeting\nbye"), await Etcdctl(all, user, "", "get", "greeting", "--consistency=s"));

        var status = await Etcdctl(all, user, "", "endpoint", "status");
        Assert.Equal((0, 3), (status.Exit, status.Output.Split('\n').Length));
        Assert.Single(status.Output.Split('\n'), line => line.Contains(", true, "));
        var members = await Etcdctl(all, user, "", "member", "list");
        Assert.Equal(["n1", "n2", "n3"], members.Output.Split('\n').Select(line => line.Split(", ")[2]).Order());
        Assert.Equal(0, (await Etcdctl(all, user, "", "endpoint", "health")).Exit);

        // The console has the same store.
        Assert.Equal((0, "bye"), await Said(lab, "raft get greeting"));

        // An unset variable in a script deletes nothing.
        Assert.Contains("etcdserver: key is not provided", await Refusal(all, user, "", "del", "", "n"));
        Assert.Contains("etcdserver: key is not provided", await Refusal(all, user, "\ndel \"\" n\n\n\n", "txn"));
        Assert.Equal((0, "greeting\nbye"), await Etcdctl(all, user, "", "get", "", "--prefix"));

        // Without the token nothing is served, and what the lab does not have is refused.
        Assert.Equal(1, (await Etcdctl(all, "", "", "get", "greeting")).Exit);
        Assert.NotEqual(0, (await Etcdctl(all, "lab:a wrong password", "", "get", "greeting")).Exit);
        Assert.Equal(1, (await Etcdctl(all, user, "", "get", "greeting", "--rev=1")).Exit);
    }

    private static async Task<(int Exit, string Output)> Said(LabProcess lab, string line)
    {
        var (exit, output) = await lab.Pbm(line);
        return (exit, output.Trim());
    }

    [ProgramFact("etcdctl", "etcd-client")]
    [Trait("Tier", "Weekly")]
    public async Task A_node_that_is_cut_off_says_so_and_that_a_write_took_no_effect()
    {
        await using var lab = await LabProcess.Start("--nodes=3", "--etcd=0", "--store=memory");
        var cut = $"127.0.0.1:{lab.Run.Nodes[0].ClientPort}";
        var user = $"lab:{LabToken.Read(lab.Run.TokenFile)}";
        Assert.Equal(0, (await lab.Pbm($"partition isolate {lab.Run.Nodes[0].Name}")).Exit);
        await lab.Until(
            async () => (await Etcdctl(cut, user, "", "endpoint", "status")).Output.Contains("etcdserver: no leader", StringComparison.Ordinal),
            LabProcess.EndLimit, "the node that is cut off has no leader");

        var refusal = await Refusal(cut, user, "", "put", "a", "1", "--command-timeout=10s");
        Assert.Contains("code = Unavailable", refusal);
        Assert.Contains("This had no effect.", refusal);
    }

    private static async Task<(int Exit, string Output)> Etcdctl(string endpoints, string user, string input, params string[] arguments)
    {
        var (exit, output, _) = await Run(endpoints, user, input, arguments);
        return (exit, output);
    }

    /// <summary>What it says when it fails, as it should.</summary>
    private static async Task<string> Refusal(string endpoints, string user, string input, params string[] arguments)
    {
        var (exit, output, error) = await Run(endpoints, user, input, arguments);
        Assert.True(exit != 0, output);
        return error;
    }

    private static async Task<(int Exit, string Output, string Error)> Run(string endpoints, string user, string input, string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo("etcdctl", arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["ETCDCTL_API"] = "3", ["ETCDCTL_ENDPOINTS"] = endpoints, ["ETCDCTL_USER"] = user.Length > 0 ? user : null },
        })!;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        await process.WaitForExitAsync().WaitAsync(LabProcess.StartLimit);
        return (process.ExitCode, (await output).Trim(), await error);
    }
}
