using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>What a command says of its runs at its end, for programs: the same whether they were real or simulated.</summary>
/// <param name="junit">The file for JUnit's XML; null for none.</param>
/// <param name="json">Whether a line of JSON is printed for each run.</param>
/// <param name="prunes">Whether older runs that held are deleted: see <see cref="HeldRuns"/>.</param>
public sealed class RunReports(string? junit, bool json, bool prunes)
{
    /// <summary>Finds out before the first run whether the runs and their report can be kept.</summary>
    /// <param name="root">The folder of all tests.</param>
    /// <param name="isRootNamed">Whether the command line names that folder.</param>
    /// <param name="junit">The file for JUnit's XML; null for none.</param>
    /// <param name="json">Whether a line of JSON is printed for each run.</param>
    public static RunReports Try(string root, bool isRootNamed, string? junit, bool json)
    {
        if (junit is not null)
        {
            WholeFile.Try(junit, JUnitFile.What);
        }

        TestFolder.Try(root);

        // The test kit names the folder beside the test assembly, where this program is too, if its user has named none.
        return new RunReports(junit, json, prunes: !isRootNamed || root == Path.Combine(AppContext.BaseDirectory, TestFolder.Usual));
    }

    /// <param name="command">Such as <c>lab test</c>.</param>
    /// <param name="records">Of the runs.</param>
    /// <param name="trouble">Why not all was done; null if it was.</param>
    /// <param name="io">Where it is said.</param>
    public void Write(string command, IReadOnlyList<TestRecord> records, string? trouble, PbmIo io)
    {
        HeldRuns.Prune(prunes ? records : []);
        Write(records.Count == 0 ? null : JUnitFile.Of(command, records), records.Select(record => record.ToJson()), trouble, io);
    }

    /// <param name="cases">For JUnit's file; null to write none.</param>
    /// <param name="lines">Each is one object of JSON.</param>
    /// <param name="trouble">Why not all was done; null if it was.</param>
    /// <param name="io">Where it is said.</param>
    public void Write(System.Xml.Linq.XDocument? cases, IEnumerable<string> lines, string? trouble, PbmIo io)
    {
        if (junit is not null && cases is not null)
        {
            WholeFile.Write(junit, JUnitFile.What, cases.Save);
        }

        foreach (var line in json ? lines : [])
        {
            io.Out.WriteLine(Secrets.HideInJson(line));
        }

        io.Out.Flush();
        foreach (var line in trouble is null ? [] : Secrets.Hide(trouble).Split('\n'))
        {
            Renderers.For(io, json: false).Show(new Output.Error(line));
        }
    }
}
