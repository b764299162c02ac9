using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>A link or a browser keeps an edited file whole. So each file of a release must compile beside today's other files.</summary>
[Trait("Tier", "Weekly")]
public sealed class ReleasedSourceTests
{
    private const string Release = "ac84e4e3";

    [Fact]
    public void Every_file_that_the_released_editor_offered_still_compiles()
    {
        var changed = Git("diff", "--name-status", "-M", "-l0", "--diff-filter=MR", Release, "--", "src").TrimEnd().Split('\n')
            .Select(line => line.Split('\t')).Where(columns => columns[0] != "R100").Select(columns => columns[1]).ToList();
        var models = BuiltSite.Json("gallery.json").List("models").Select(model => $"{model!.Text("name")}.model");
        var page = new Page();

        var answers = (
            from folder in Page.Algorithms.All.Select(algorithm => algorithm.Name).Concat(models)
            let files = BuiltSite.Json($"sources/{folder}.json").AsObject()
            from file in files
            from path in changed
            where path.Split('/', 3)[^1] == file.Key
            let edited = Page.With(files.ToJsonString(), (file.Key, Git("show", $"{Release}:{path}")))
            select page.Ask("compile", ("kind", "classic"), ("files", edited), ("originals", Page.With("{}", (file.Key, file.Value)))))
            .ToList();

        Assert.NotEmpty(answers);
        Assert.All(answers, answer => Assert.True(answer["assembly"] is JsonValue, $"{answer}"));
    }

    private static string Git(params string[] arguments)
    {
        var start = new ProcessStartInfo("git", arguments) { WorkingDirectory = Repository.Root, RedirectStandardOutput = true };
        using var git = Process.Start(start)!;
        var output = git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        Assert.True(git.ExitCode == 0, $"This test needs a clone that has commit {Release}.");
        return output;
    }
}
