using System.Reflection;
using System.Text.RegularExpressions;
using ActorLab.BrowserPrograms;
using ActorLab.Seeded;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

public sealed class HookedMethodTests
{
    [Fact]
    public void The_manual_lists_exactly_the_methods_of_Akka_that_the_tab_hooks()
    {
        var hooked = ProgramHooks.Owners.SelectMany(owner => owner.GetMethods())
            .SelectMany(method => method.GetCustomAttributes<HookAttribute>()).Select(hook => hook.Target)
            .Where(target => target.Type.StartsWith("Akka.", StringComparison.Ordinal))
            .Select(target => $"{target.Type.Split('.')[^1].Split('`')[0]}.{target.Name.Split('(')[0]}");

        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "internals", "akka-in-the-browser.md"));
        var section = page.Split("\n## ").Single(part => part.StartsWith("Which methods of Akka", StringComparison.Ordinal));
        var listed = Regex.Matches(section, @"`(\w+\.\w+)`(?=.*\|)").Select(match => match.Groups[1].Value);
        Assert.Equal(hooked.Distinct().Order(), listed.Order());
    }
}
