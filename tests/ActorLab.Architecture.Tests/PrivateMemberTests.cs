using System.Reflection;
using System.Text.RegularExpressions;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Tests.Architecture;

/// <summary>The private members that the lab relies on are in <see cref="AkkaInternals"/> and <see cref="DotNetInternals"/>.</summary>
public sealed partial class PrivateMemberTests
{
    private static readonly string[] MayReflect =
    [
        // The tables, and what looks up their rows.
        "AkkaInternals", "AkkaMember", "DotNetInternals", "DotNetInternals.Network", "RuntimeMember", "WebListeners", "WindowsTermination",

        // The agent's table of the fields of .NET's timers, which it does without where they are missing.
        "ProgramTimers",

        // Protected members, which are part of a public API.
        "StoreClasses", "FaultyJournals", "FieldsShape", "ImmutableOrderHooks",

        // The user's types, and the lab's own.
        "Descriptions", "ShapeRules", "FormText", "MethodRunner", "Mutant", "HookSwitch", "ObjectText", "Holders",
        "GlimpseReader", "BehaviourNames", "MessageClass", "LoadedProgram", "ApplicationCode",

        // The classes and fields that rewriting adds, and the accessors that it implements.
        "Holder", "StaticFieldRewriter", "WebExceptionPatch",
    ];

    [Fact]
    public void Every_member_of_Akka_exists() => Assert.All(AkkaInternals.All, member => Assert.True(member.Exists, $"{member}"));

    [Fact]
    public void Every_member_of_DotNet_exists() =>
        Assert.All(DotNetInternals.All.Where(member => member.IsExpectedHere), member => member.Require());

    [Theory]
    [InlineData("Actor.Gone", "_userConfig", "Config")]
    [InlineData("Actor.Settings", "_gone", "Config")]
    [InlineData("Actor.Settings", "_userConfig", "AnotherType")]
    public void A_missing_member_of_Akka_is_named(string type, string name, string shape)
    {
        var member = new AkkaMember(AkkaUse.Agent, "Akka", type, name, shape);
        Assert.Matches($"lacks Akka.{type}.{name},", AkkaVersion.WhyNot([AkkaInternals.UserConfig, member]));
        Assert.Matches($"lacks Akka.{type}.{name},", Assert.Throws<MissingMemberException>(() => member.Info).Message);
    }

    [Fact]
    public void A_package_that_the_program_does_not_use_lacks_nothing() =>
        Assert.Null(AkkaVersion.WhyNot([new AkkaMember(AkkaUse.Agent, "Akka.Unused", "Gone")]));

    [Theory]
    [InlineData("_gone")]
    [InlineData("StartCore(Int32)")]
    public void A_missing_member_of_DotNet_is_named(string name)
    {
        var refusal = Assert.Throws<CannotSimulate>(() => new RuntimeMember("System.Threading.Thread", name).Require());
        Assert.Contains($"lacks System.Threading.Thread.{name},", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_hook_that_is_not_in_the_table_replaces_a_public_method() =>
        Assert.All(Hooks.For(isUnix: true).Select(hook => hook.Site.Target).Except(DotNetInternals.All), target =>
        {
            var type = Type.GetType($"{target.Type}, {target.Assembly}")!;
            Assert.True(type.IsPublic);
            Assert.True(target.Require() is MethodBase { IsPublic: true } or MethodBase { IsFamily: true }, $"{target}");
        });

    [Fact]
    public void No_other_file_reaches_for_private_members()
    {
        var files = SourceProject.All.SelectMany(project => project.Files()).Where(file => PrivateAccess().IsMatch(file.Text));
        Assert.Equal(MayReflect.Order(), files.Select(file => Path.GetFileNameWithoutExtension(file.Path)).Order());
    }

    [GeneratedRegex(@"[Nn]onPublic|UnsafeAccessor|GetRuntime(Field|Method|Propert)|GetType\(\$?""(Akka|System|Microsoft)\.")]
    private static partial Regex PrivateAccess();
}
