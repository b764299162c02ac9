using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>Shows a <see cref="SeedSearch"/> to the user while it runs.</summary>
public interface ISearchView
{
    void Progress(string text);

    void Progress(int done, int? runs, int reached, TimeSpan took);

    /// <summary>Like progress, but never skipped.</summary>
    void Remark(string text);

    void Warn(string sentence);

    /// <summary>Sums up all seeds, of which <paramref name="repeated"/> ran twice.</summary>
    void ShowSum(IReadOnlyList<TestRecord> records, int runs, int repeated, SearchCoverage coverage, TimeSpan took);

    void Show(TestRecord record);

    /// <inheritdoc cref="ITestView.ShowKept"/>
    void ShowKept(TestRecord record);

    void ShowShrunk(Storm whole, Storm smallest, bool isMinimal, TestRecord shrunk);

    void ShowStory(TestRecord record);

    /// <summary>The command that makes the run again, if it has been kept.</summary>
    void ShowReplay(TestRecord record);
}
