using System.ComponentModel;
using System.Diagnostics;
using ActorLab.Cluster;

namespace ActorLab.Tests.Lab;

public sealed class ChildProcessTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [LinuxFact]
    public async Task A_run_gives_the_exit_code_and_both_streams()
    {
        var result = await ChildProcesses.Run(Shell("cat; echo out; echo error >&2; exit 3"), CancellationToken.None).WaitAsync(Limit);
        Assert.Equal((3, "out", "error"), (result.ExitCode, result.Output.Single(), result.Errors.Single()));
    }

    [LinuxFact]
    public async Task What_a_child_leaves_running_ends_with_it()
    {
        using var child = ChildProcesses.Start(Shell("{ setsid sh -c 'echo; kill -STOP $$' & } | read ready"));
        Assert.Empty(await child.StandardError.ReadToEndAsync().WaitAsync(Limit)); // the pipe closes when the grandchild has ended
    }

    [LinuxFact]
    public Task A_run_that_is_stopped_ends_its_child() => Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
        ChildProcesses.Run(Shell("cat"), new CancellationToken(canceled: true), closesInput: false).WaitAsync(Limit));

    [Fact]
    public void A_failed_start_reaches_the_caller() =>
        Assert.Throws<Win32Exception>(() => ChildProcesses.Start(new ProcessStartInfo("actorlab-no-such-program")));

    private static ProcessStartInfo Shell(string script) => new("/bin/sh", ["-c", script]) { RedirectStandardError = true };
}
