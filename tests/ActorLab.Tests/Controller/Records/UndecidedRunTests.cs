using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Tests.Runs;

public sealed class UndecidedRunTests : IDisposable
{
    private static readonly TestRequest Request = new("app", new Dictionary<string, string>(), 1, TimeSpan.FromSeconds(1));

    private readonly string _folder = Directory.CreateTempSubdirectory("undecided").FullName;

    private string Report => File.ReadAllText(Path.Combine(_folder, TestFolder.Page));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void It_has_the_last_error_that_is_more_than_a_lost_connection()
    {
        var result = new RunResult(0, History.Empty, [], 1, null, []) { CutShort = "Interrupted." };
        var record = TestRecord.Of(Request, "", 2, result) with { Folder = _folder };
        LogLine[] logs =
        [
            new(2, "n1", "akka", "error", "No table\n   at Store.Open()"), new(3, "n1", "akka", "info", "No error"),
            new(1, "n2", "akka", "error", "Earlier"), new(4, "n2", "akka", "error", "Disassociated"),
        ];

        Assert.Equal("n1: No table", TestFolder.Keep(record, FaultPlan.None, new TestPage(record, result, logs, null)).LastError);
        Assert.Contains("n1: No table", Report);
    }

    [Fact]
    public void Nodes_that_never_came_up_leave_a_report()
    {
        Assert.Null(FailedStart.Keep(Request, _folder, "No node was started.").Folder);
        var logs = Directory.CreateDirectory(KeptLogs.FolderIn(_folder)).FullName;
        File.WriteAllLines(Path.Combine(logs, "n2.out"), ["starting", "IOException: no disk", "   at Log.Error()", "waiting"]);

        var record = FailedStart.Keep(Request, _folder, "It was not ready.");

        Assert.Equal((VerdictKind.Undecided, "n2: IOException: no disk"), (record.Verdict, record.LastError));
        Assert.Contains("waiting", Report);
    }
}
