using System.Text.RegularExpressions;
using ActorLab.Workbench;

namespace ActorLab.Tests.Judges;

public sealed class WebBundlerTests
{
    [Fact]
    public void A_module_comes_once_and_before_those_that_import_it()
    {
        var script = BundlerOf(
            ("page/main.js", "import { b } from \"./b.js\";\nimport { a } from \"../base/a.js\";\n"),
            ("page/b.js", "import { a } from \"../base/a.js\";\nexport const b = a;\n"),
            ("base/a.js", "export const a = 1;\n")).Script("page/main.js");

        var defined = Regex.Matches(script, "modules\\[\"(.+)\"\\] = ").Select(module => module.Groups[1].Value);
        Assert.Equal(["base/a.js", "page/b.js", "page/main.js"], defined);
        Assert.Contains("const { a } = modules[\"base/a.js\"];", script, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("const name = 1;")]
    [InlineData("class name {}")]
    [InlineData("function name() {}")]
    [InlineData("async function* name() {}")]
    public void A_module_gives_only_what_it_exports(string declaration)
    {
        var script = BundlerOf(("page/main.js", $"const own = 0;\nexport {declaration}\n")).Script("page/main.js");
        Assert.Contains($"\n{declaration}\n\nreturn {{name}};", script, StringComparison.Ordinal);
    }

    [Fact]
    public void Lines_of_comment_go_and_code_beside_a_comment_stays()
    {
        const string code = "/** @type {A} */ (a).go(\"//\");\n";
        var script = BundlerOf(("page/main.js", $"// gone\r\n  {code}/**\n * gone\n */\n")).Script("page/main.js");
        Assert.Contains($"\n{code}", script, StringComparison.Ordinal);
        Assert.DoesNotContain("gone", script, StringComparison.Ordinal);
    }

    [Fact]
    public void A_style_sheet_follows_those_that_it_imports()
    {
        var bundler = BundlerOf(("page/main.css", "@import \"../base/a.css\";\nb {}\n"), ("base/a.css", "/* gone */\na {}\n"));
        Assert.Equal("a{}b{}", bundler.Style("page/main.css"));
    }

    [Fact]
    public void A_cycle_of_imports_is_refused()
    {
        var bundler = BundlerOf(("page/a.js", "import \"./b.js\";\n"), ("page/b.js", "import \"./a.js\";\n"));
        var refusal = Assert.Throws<InvalidOperationException>(() => bundler.Script("page/a.js"));
        Assert.Equal("page/a.js is part of a cycle of imports.", refusal.Message);
    }

    [Fact]
    public void What_is_loaded_on_demand_is_a_chunk_without_the_modules_of_its_script()
    {
        var bundler = BundlerOf(
            ("page/main.js", "import \"./a.js\";\nimport(\"./late.js\");\ngo(/** @type {import(\"./types.js\").T} */ (x));\n"),
            ("page/late.js", "import \"./a.js\";\nimport \"./b.js\";\n"), ("page/a.js", "early();\n"), ("page/b.js", "later();\n"));

        var (path, chunk) = Assert.Single(bundler.Chunks("page/main.js"));
        Assert.Equal("page/late.js", path);
        Assert.Contains("later()", chunk, StringComparison.Ordinal);
        Assert.DoesNotContain("early()", chunk, StringComparison.Ordinal);
        Assert.DoesNotContain("later()", bundler.Script("page/main.js"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_changed_chunk_gets_a_new_address_and_a_chunk_loads_no_other()
    {
        Assert.NotEqual(ScriptWith("one();"), ScriptWith("other();"));
        Assert.Throws<InvalidOperationException>(() => ScriptWith("import(\"./main.js\");"));

        static string ScriptWith(string late) =>
            BundlerOf(("page/main.js", "import(\"./late.js\");\n"), ("page/late.js", late)).Script("page/main.js");
    }

    [Fact]
    public void A_whole_script_holds_what_it_would_load_on_demand()
    {
        var script = BundlerOf(("page/main.js", "import(\"./late.js\");\n"), ("page/late.js", "later();\n")).WholeScript("page/main.js");

        Assert.Matches(@"(?s)later\(\).*Promise.resolve\(modules\[""page/late.js""]\)", script);
        Assert.DoesNotContain("import(", script, StringComparison.Ordinal);
    }

    private static WebBundler BundlerOf(params (string Path, string Text)[] files) =>
        new(path => files.Single(file => file.Path == path).Text);
}
