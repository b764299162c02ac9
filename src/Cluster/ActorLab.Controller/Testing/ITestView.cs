namespace ActorLab.Controller;

/// <summary>Shows a <see cref="TestSeries"/> to the user while it runs.</summary>
public interface ITestView
{
    void Progress(string text);

    /// <summary>Safe for any thread.</summary>
    void Warn(string text);

    /// <summary>Shows one of several runs, in a line.</summary>
    void ShowBriefly(TestRecord record);

    void Show(TestRecord record);

    /// <summary>Shows where the report and the logs of a run are kept.</summary>
    void ShowKept(TestRecord record);

    /// <summary>Shows what came of shrinking a failed run.</summary>
    void ShowShort(TestRecord record, bool wasInterrupted);
}
