using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The tests that a team knows to be flaky or not simulated. Each line is a name, or a comment after <c>#</c>.</summary>
public sealed class KnownTests(IReadOnlySet<string> names)
{
    public const string FileName = "known-flaky.txt";

    private const int MaxBytes = 16 << 20;

    public static KnownTests None { get; } = new(new HashSet<string>());

    /// <exception cref="BadInput">It cannot be read.</exception>
    public static KnownTests Read(string path)
    {
        try
        {
            var lines = TextFile.Read(path, MaxBytes).Split('\n').Select(line => line.Trim());
            return new(lines.Where(line => !line.StartsWith('#')).ToHashSet());
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"--known-flaky {SafeText.Shorten(path, 200)} cannot be read: {e.Message}");
        }
    }

    /// <summary>A test that always fails is broken, and no list excuses that.</summary>
    public static bool MayBeListed(TestVerdict test) => test.Status is TestStatus.Flaky or TestStatus.NotSimulated;

    /// <exception cref="CommandFailed">It cannot be written.</exception>
    public static void Write(string path, IEnumerable<TestVerdict> tests) => WholeFile.Write(
        path, "The list of flaky tests",
        string.Concat(tests.Where(MayBeListed).Select(test =>
            $"# {Secrets.Hide(test.Sentence).ReplaceLineEndings(" ")}\n{Secrets.HideGiven(test.Name)}\n")));

    public bool Has(string name) => names.Contains(name) || names.Contains(Secrets.HideGiven(name));

    public TestVerdict Mark(TestVerdict test) => test with { IsKnown = MayBeListed(test) && Has(test.Name) };
}
