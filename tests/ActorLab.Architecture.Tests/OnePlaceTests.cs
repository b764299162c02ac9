using System.Text.RegularExpressions;

namespace ActorLab.Tests.Architecture;

/// <summary>Code that belongs in one place, and would spread if nothing stopped it.</summary>
public sealed class OnePlaceTests
{
    [Fact]
    public void Palettes_get_their_parts_as_arguments() =>
        Assert.Empty(FilesWith(@"\b(LabParts|RunningLab|UpOptions)\b", "ActorLab.Lab/Palettes", "ActorLab.Lab/Operations"));

    [Fact]
    public void Only_what_assembles_a_lab_or_a_run_has_all_its_parts() => Assert.Equal(
        [
            "AkkaLab.cs", "ApplicationLab.cs", "AppTester.cs", "LabParts.cs", "Launcher.cs", "LiveLab.cs", "ProgramLab.cs",
            "RoleLab.cs", "RoleTest.cs", "RunningLab.cs", "TemporaryLab.cs", "TemporaryLabTester.cs", "TestDesk.cs",
        ],
        FilesWith(@"\bLabParts\b", ".").Order(StringComparer.OrdinalIgnoreCase));

    /// <summary>Seeded is loaded into a user's process, and refers to no other project.</summary>
    [Fact]
    public void SplitMix_is_only_in_Core_and_Seeded() =>
        Assert.Equal(["Dice.cs", "SplitMix64.cs"], FilesWith("(?i)0x94D0_?49BB", ".").Order());

    [Fact]
    public void PostgreSQL_starts_in_one_way() => Assert.Equal(
        ["PostgresProcess.cs", "PostgresPrograms.cs"], FilesWith(@"""initdb""|postmaster\.pid", "."));

    [Fact]
    public void One_class_asks_which_kind_of_node_a_lab_has() => Assert.Equal(
        ["RunningLab.cs"],
        FilesWith(
            @"[oO]ptions\.(Programs|Piped)\b|\b(Programs|Piped):|Shape\.IsOfProgram|\b(is|as|not) (Akka|Role|Application|Program)Lab\b",
            "ActorLab.Lab"));

    [Fact]
    public void Processes_start_in_one_way() => Assert.Equal(
        ["ChildGuard.cs", "ChildProcesses.cs"],
        FilesWith(@"\bProcess\.Start\b|\bStartInfo\s*=[^=>]|\.StartInfo\.FileName\s*=[^=]", "."));

    [Fact]
    public void Only_a_detached_lab_outlives_its_parent() =>
        Assert.Equal(["ChildProcesses.cs", "Detached.cs"], FilesWith(@"\bStartDetached\b", "."));

    /// <summary>The names of the C# files that match, below some folders of <c>src</c>.</summary>
    private static List<string> FilesWith(string pattern, params string[] folders) =>
    [
        .. from folder in folders
           let root = Path.Combine(Repository.Root, "src", folder)
           from file in Directory.EnumerateFiles(root, "*.cs", SearchOption.AllDirectories)
           where !Path.GetRelativePath(root, file).Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj")
           where Regex.IsMatch(File.ReadAllText(file), pattern)
           orderby Path.GetFileName(file)
           select Path.GetFileName(file),
    ];
}
