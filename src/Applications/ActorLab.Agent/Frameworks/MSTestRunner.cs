using System.Collections;
using System.Reflection;

namespace ActorLab.Agent;

/// <summary>Drives MSTest's adapter, as <c>dotnet test</c> does.</summary>
internal static class MSTestRunner
{
    private const string Model = "Microsoft.VisualStudio.TestPlatform.ObjectModel";
    private const string Settings = "<RunSettings><RunConfiguration><DisableParallelization>true</DisableParallelization>"
        + "</RunConfiguration></RunSettings>";

    /// <summary>It was renamed in version 4.</summary>
    private static readonly string[] Adapters = ["MSTest.TestAdapter", "Microsoft.VisualStudio.TestPlatform.MSTest.TestAdapter"];

    public static Task<List<RunnableTest>> List(Assembly project)
    {
        var found = new List<object>();
        var sink = Implement("Adapter.ITestCaseDiscoverySink", (_, arguments) =>
        {
            found.Add(arguments[0]!);
            return null;
        });
        var logger = Implement("Logging.IMessageLogger", (_, _) => null);
        Late.Call(New("MSTestDiscoverer"), "DiscoverTests", new List<string> { project.Location }, Context(), logger, sink);
        return Task.FromResult(found.ConvertAll(test => new RunnableTest(Listed(test), results => Run(test, results))));
    }

    private static Task Run(object test, TestResults results)
    {
        var tests = Array.CreateInstance(test.GetType(), 1);
        tests.SetValue(test, 0);
        Late.Call(New("MSTestExecutor"), "RunTests", tests, Context(), Implement("Adapter.IFrameworkHandle", (method, arguments) =>
        {
            if (method == "RecordResult")
            {
                Hear(arguments[0]!, results);
            }

            return null;
        }));
        return Task.CompletedTask;
    }

    private static void Hear(object result, TestResults results)
    {
        foreach (var message in Late.Get<IEnumerable>(result, "Messages"))
        {
            TestResults.Print(Late.Get<string?>(message, "Text"));
        }

        var error = Late.Get<string?>(result, "ErrorMessage");
        switch ($"{Late.Get<object>(result, "Outcome")}")
        {
            case "Passed":
                results.Passed();
                break;
            case "Failed":
                results.Failed(null, error, Late.Get<string?>(result, "ErrorStackTrace"));
                break;
            case "Skipped":
                results.Skipped(error);
                break;
            default:
                break; // no result, which leaves the test without a verdict
        }
    }

    private static ListedTest Listed(object test)
    {
        var name = Late.Get<string>(test, "FullyQualifiedName");
        var traits = Late.Get<IEnumerable>(test, "Traits").Cast<object>()
            .Select(one => KeyValuePair.Create(Late.Get<string>(one, "Name"), Late.Get<string?>(one, "Value") ?? ""));
        var categories =
            from property in Late.Get<IEnumerable>(test, "Properties").Cast<object>()
            where Late.Get<string>(property, "Label") == "TestCategory"
            from category in Late.Call(test, "GetPropertyValue", property) as string[] ?? []
            select KeyValuePair.Create("TestCategory", category);
        return new(name[..Math.Max(0, name.LastIndexOf('.'))], name, Late.Get<string>(test, "DisplayName"), [.. traits, .. categories]);
    }

    private static object New(string type) => Late.New(Late.TypeIn(
        Adapters.FirstOrDefault(one => File.Exists(Path.Combine(AppContext.BaseDirectory, $"{one}.dll"))) ?? Adapters[0],
        $"Microsoft.VisualStudio.TestPlatform.MSTest.TestAdapter.{type}"));

    private static object Context()
    {
        var settings = Implement("Adapter.IRunSettings", (method, _) => method == "get_SettingsXml" ? Settings : null);
        return Implement("Adapter.IRunContext", (method, _) => method == "get_RunSettings" ? settings : null);
    }

    private static object Implement(string type, Func<string, object?[], object?> answer) =>
        Late.Implement(Late.TypeIn(Model, $"{Model}.{type}"), answer);
}
