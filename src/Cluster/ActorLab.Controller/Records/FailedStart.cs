using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Controller;

/// <summary>The report of a run that never began, because its nodes did not come up or Ctrl-C came first.</summary>
public static class FailedStart
{
    private const int MaxLines = 300;
    private const int MaxLetters = 1_000;

    /// <returns>An undecided record. It has no folder if no node was started, or if nothing can be written.</returns>
    public static TestRecord Keep(TestRequest request, string folder, string why) =>
        Keep(TestRecord.NotMade(request.Name, request.Seed, request.Command(), why), folder);

    /// <summary>The same report for a run that has left nothing but its logs.</summary>
    public static TestRecord Keep(TestRecord record, string folder)
    {
        if (!Directory.Exists(KeptLogs.FolderIn(folder)))
        {
            return record;
        }

        try
        {
            var lines = KeptLogs.Read(folder);
            record = record with { Began = DateTimeOffset.Now, Folder = folder, LastError = LoggedErrors.LastIn(lines) };
            var logs = lines.GroupBy(line => line.Node, line => Secrets.Shorten(line.Text, MaxLetters))
                .Select(node => Log(node.Key, node.TakeLast(MaxLines))).DefaultIfEmpty(Paragraph(Cell.Dim("No node wrote a line.")));
            var page = new ReportPage($"{record.Name}, seed {record.Seed}", TestPage.LastErrorOf(record), Section("The nodes' logs", logs))
            {
                Banner = TestPage.BannerOf(record),
                Command = record.Command,
            };
            page.Save(Path.Combine(folder, TestFolder.Page));
            TestFolder.WriteResult(record);
            return record;
        }
        catch (Exception e) when (e is CommandFailed or IOException)
        {
            return record with { Folder = null, NotKept = e.Message };
        }
    }
}
