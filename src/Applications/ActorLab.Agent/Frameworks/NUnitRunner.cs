using System.Reflection;
using System.Xml.Linq;

namespace ActorLab.Agent;

/// <summary>Drives NUnit's <c>FrameworkController</c>, as NUnit's own engine does. It answers in XML.</summary>
internal static class NUnitRunner
{
    private const string NoFilter = "<filter/>";

    public static Task<List<RunnableTest>> List(Assembly project)
    {
        var all = CasesIn(Late.Call(Load(project, fixture: null), "ExploreTests", NoFilter));
        var tests =
            from fixture in all.GroupBy(ClassOf)
            from test in fixture.Index()
            select new RunnableTest(Listed(test.Item), results => Run(project, fixture.Key, test.Index, results));
        return Task.FromResult(tests.ToList());
    }

    /// <summary>Loads the fixture anew, because a run may change the arguments of its cases.</summary>
    private static Task Run(Assembly project, string fixture, int index, TestResults results)
    {
        var controller = Load(project, fixture);
        var test = CasesIn(Late.Call(controller, "ExploreTests", NoFilter)).Where(one => ClassOf(one) == fixture).ElementAt(index);
        if (test.AncestorsAndSelf().Any(one => (string?)one.Attribute("runstate") == "Explicit"))
        {
            results.Skipped("It is explicit."); // naming it would run it
            return Task.CompletedTask;
        }

        var report = XElement.Parse((string)Late.Call(controller, "RunTests", $"<filter><id>{test.Attribute("id")!.Value}</id></filter>")!);

        // The case comes first, and then the fixtures around it, whose tear-down may fail. A theory fails if all its cases are
        // inconclusive, which says nothing when only one has run.
        var parts = report.DescendantsAndSelf().Where(one => one.Name == "test-case" || (string?)one.Attribute("site") == "TearDown");
        foreach (var part in parts.Reverse())
        {
            TestResults.Print((string?)part.Element("output"));
            Hear(part, results);
        }

        return Task.CompletedTask;
    }

    private static void Hear(XElement part, TestResults results)
    {
        var result = (string?)part.Attribute("result");
        if (result == "Failed")
        {
            var failure = part.Element("failure");
            results.Failed(null, (string?)failure?.Element("message"), (string?)failure?.Element("stack-trace"));
        }
        else if (part.Name == "test-case" && result == "Passed")
        {
            results.Passed();
        }
        else if (part.Name == "test-case")
        {
            // dotnet test counts an inconclusive test as skipped, and one with a warning too.
            results.Skipped((string?)part.Element("reason")?.Element("message"));
        }
    }

    private static object Load(Assembly project, string? fixture)
    {
        var settings = new Dictionary<string, object>
        {
            ["NumberOfTestWorkers"] = 0,
            ["RunOnMainThread"] = true,
            ["SynchronousEvents"] = true,
            ["RandomSeed"] = Random.Shared.Next(),
            ["WorkDirectory"] = AppContext.BaseDirectory,
        };

        // NUnit cannot pick a generic or nested fixture by its name.
        if (fixture?.AsSpan().ContainsAny("`+<[") == false)
        {
            settings["LOAD"] = new List<string> { fixture };
        }

        var controller = Late.New(Late.TypeIn("nunit.framework", "NUnit.Framework.Api.FrameworkController"), project, "", settings);
        Late.Call(controller, "LoadTests");
        return controller;
    }

    private static IEnumerable<XElement> CasesIn(object? xml) => XElement.Parse((string)xml!).Descendants("test-case");

    /// <summary>An inherited case may name the class that declares it, so its fixture is asked.</summary>
    private static string ClassOf(XElement test) =>
        (string?)test.Ancestors().FirstOrDefault(one => (string?)one.Attribute("type") == "TestFixture")?.Attribute("classname") ?? "";

    private static ListedTest Listed(XElement test)
    {
        var traits =
            from property in test.AncestorsAndSelf().Elements("properties").Elements("property")
            let name = property.Attribute("name")!.Value
            from alias in name == "Category" ? new[] { name, "TestCategory" } : [name]
            select KeyValuePair.Create(alias, (string?)property.Attribute("value") ?? "");
        return new(ClassOf(test), test.Attribute("fullname")!.Value, test.Attribute("name")!.Value, [.. traits]);
    }
}
