using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>A worker may not write to the user's folders. It writes a report to its scratch folder, and the lab moves it.</summary>
internal static class ReportDraft
{
    /// <returns>The record with the report's new folder, or with the reason why that cannot be written.</returns>
    public static TestRecord Deliver(TestRecord record, string folder)
    {
        if (record.Folder is not { } draft)
        {
            return record;
        }

        record = record with { Folder = folder };
        try
        {
            // The result comes last, so a folder that has one is whole.
            var result = Path.Combine(draft, TestFolder.Result);
            var written = JsonNode.Parse(File.ReadAllText(result))!;
            written["folder"] = folder;
            File.Delete(result);
            FileTree.Copy(draft, folder);
            WholeFile.Write(Path.Combine(folder, TestFolder.Result), "The result", written.ToJsonString(JsonCalls.Options));
            Directory.Delete(draft, recursive: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CommandFailed)
        {
            record = record with { Folder = null, NotKept = e is CommandFailed ? e.Message : TestFolder.WhyNotWritten(folder, e) };
        }

        return record;
    }
}
