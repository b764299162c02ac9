using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// A test project that simulates an application under the faults of a played run. It names a user's application by its path, so it
/// tests the code as it is then. No package has the bank's actors, so the project gets their source.
/// </summary>
public sealed record ApplicationSpec(Application Application, PlayedCluster Played, XunitVersion Xunit)
{
    private const string BesideThisFile = """


            private static string Beside(string path, [System.Runtime.CompilerServices.CallerFilePath] string thisFile = "") =>
                Path.GetFullPath(path, Path.GetDirectoryName(thisFile)!);
        """;

    /// <summary>The checks that the run broke.</summary>
    public required List<string> Broken { get; init; }

    /// <summary>What was done in the run, and the test does not repeat. Writing it adds to this.</summary>
    public required List<string> LeftOut { get; init; }

    private AppRequest Request => Application.Request;

    /// <param name="folder">Where the project will be.</param>
    /// <returns>The spec, and the files of its project by their paths.</returns>
    public (SavedSpec Spec, Dictionary<string, string> Project) Write(string folder)
    {
        var test = Application.IsBuiltIn ? TestOfBank() : TestOfUsers(folder);
        var text = ProgramSpecText.Source($"the package {Xunit.Kit}", Xunit, Broken, LeftOut, test);
        var files = new Dictionary<string, string> { [$"{ProgramSpecText.Name}.cs"] = text };
        List<string> references = [.. Xunit.PackageReferences];
        var assembly = Application.IsBuiltIn ? Path.ChangeExtension(BankSources.Description, "Description") : "Specs";
        if (Application.IsBuiltIn)
        {
            foreach (var (path, source) in BankSources.Files)
            {
                files[path == BankSources.Description ? $"description/{path}" : $"src/{path}"] = ProgramSpecText.WithoutDirectives(source);
            }

            references.Add($"""<ProjectReference Include="src/{BankSources.Project}" />""");
        }

        files[$"{ProgramSpecText.Name}.csproj"] = ProgramSpecText.Project(assembly, references);
        return (new SavedSpec(ProgramSpecText.Name, text, LeftOut, Xunit), files);
    }

    /// <summary>A word with a secret is <c>NAME=VALUE</c>. Its value comes from a variable, and is the masked one without that.</summary>
    private static string WithSecretFrom(string variable, string word)
    {
        var end = word.IndexOf('=') + 1;
        var value = $"Environment.GetEnvironmentVariable({Literals.Quote(variable)}) ?? {Literals.Quote(word[end..])}";
        return $"{Literals.Quote(word[..end])} + ({value})";
    }

    /// <summary>The bank's arguments are its HOCON files. Their settings may be secrets, so the spec only names them.</summary>
    private string TestOfBank()
    {
        List<string> settings =
        [
            .. Request.Arguments.Select(file => $"the HOCON of {Path.GetFileName(file)}"),
            .. Request.Settings.Keys.Select(key => $"the setting {key}"),
        ];
        LeftOut.InsertRange(0, settings);
        var played = Played with
        {
            Switches = ["--nodes", $"{Played.Nodes}"],
            CannotCheck = Broken.Count > 0 && settings.Count > 0
                ? $"The run broke {Broken[0]} under settings that are left out. Add them to bank.hocon, and remove this line."
                : null,
        };
        return played.ToTest($"Simulate<global::{BuiltInApp.Type}>", LeftOut);
    }

    /// <summary>A simulation reaches nothing real, so what the run was allowed to reach is left out.</summary>
    private string TestOfUsers(string folder)
    {
        var paths = new HashSet<string>();
        var simulated = GivenSecrets.Without(Request with { RecordsMessages = false, KeepsJournal = false, Allowed = null });
        var words = simulated.WithPaths(path =>
        {
            var relative = Path.GetRelativePath(folder, path).Replace('\\', '/');
            paths.Add(relative);
            return relative;
        }).Words().ToList();
        var secrets = words.FindAll(word => word.Contains(Secrets.Masked, StringComparison.Ordinal));
        var hasScenario = Application.Demands.Scenario.Length > 0;
        LeftOut.AddRange(Application.Allowed.Select(entry => $"the access to {Secrets.HideGiven(entry)}"));
        LeftOut.AddRange(hasScenario ? Played.Faults.Select(fault => FaultWords.Of(fault.Action)) : []);
        var played = Played with
        {
            HasScenario = hasScenario,
            Switches = [.. words, "--nodes", $"{Played.Nodes}"],
            ExpressionOf = ExpressionOf,
            Members = BesideThisFile,
        };
        return played.ToTest($"SimulateApp<{ProgramSpecText.Name}>", LeftOut);

        string ExpressionOf(string word)
        {
            if (!secrets.Contains(word))
            {
                return paths.Contains(word) ? $"Beside({Literals.Quote(word)})" : Literals.Quote(word);
            }

            var name = word.Split('=')[0];
            return WithSecretFrom(Request.Environment.ContainsKey(name) ? name : $"SECRET_{secrets.IndexOf(word) + 1}", word);
        }
    }
}
