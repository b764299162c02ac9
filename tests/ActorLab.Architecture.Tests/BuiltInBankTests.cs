using System.Text.RegularExpressions;

namespace ActorLab.Tests.Architecture;

/// <summary>The built-in bank is an example. Outside its own projects, only the files that put a program together name it.</summary>
public sealed partial class BuiltInBankTests
{
    private static readonly string[] ItsOwn =
    [
        "ActorLab.Bank/", "ActorLab.Applications/Bank/", "ActorLab.BrowserPrograms/Bank/", "ActorLab.BrowserPrograms/BuiltIn/",
        "ActorLab.Lab/Bank/",
    ];

    /// <summary>These have other banks: in transactions and snapshots, and as a kind of history.</summary>
    private static readonly string[] WithOtherBanks =
    [
        "ActorLab.Algorithms/", "ActorLab.Checking/Judges/", "ActorLab.Workbench/Judge/", "ActorLab.Exhibits/Bench/Transfers/",
        "ActorLab.Exhibits/Experiment/Chains/", "ActorLab.Agent/Description/", "ActorLab.Applications/Clients/",
        "ActorLab.Applications/Deploying/DeploymentWatch.cs", "ActorLab.Applications/Describing/DescriptionText.cs",
    ];

    [Fact]
    public void Only_the_files_that_put_a_program_together_name_the_bank() => Assert.Equal(
        [
            "ActorLab.Applications/Building/BuiltInApp.cs",
            "ActorLab.Applications/Saving/ApplicationSpec.cs",
            "ActorLab.BrowserPrograms/Browser.cs",
            "ActorLab.BrowserPrograms/Clients/BankOpening.cs",
            "ActorLab.BrowserPrograms/Clients/DescribedClients.cs",
            "ActorLab.BrowserPrograms/Commands/BankNodes.cs",
            "ActorLab.BrowserPrograms/Loading/LoadedProgram.cs",
            "ActorLab.BrowserPrograms/ProgramApplication.cs",
            "ActorLab.BrowserPrograms/ProgramRun.cs",
            "ActorLab.BrowserPrograms/Settings/SystemSettings.cs",
            "ActorLab.Lab/CommandLine/LearnCommand.cs",
            "ActorLab.Lab/CommandLine/UpCommand.cs",
            "ActorLab.Lab/Kinds/ApplicationLab.cs",
            "ActorLab.Lab/Lessons/LessonSetUp.cs",
            "ActorLab.Site/Making/ActorSources.cs",
            "ActorLab.Site/Making/AkkaPack.cs",
            "ActorLab.Site/Making/Packs.cs",
        ],
        SourceProject.All.SelectMany(project => project.Files())
            .Where(file => !ItsOwn.Concat(WithOtherBanks).Any(place => file.Path.StartsWith(place, StringComparison.Ordinal)))
            .Where(file => Path.GetFileName(file.Path) != "AssemblyInfo.cs" && Bank().IsMatch(file.Text))
            .Select(file => file.Path).Order(StringComparer.Ordinal));

    [GeneratedRegex("bank", RegexOptions.IgnoreCase)]
    private static partial Regex Bank();
}
