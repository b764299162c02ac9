using System.Collections;
using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// Drives the discoverer and the executor of xunit 2 and 3, as xunit's own runners do. The two versions send messages of the same names.
/// </summary>
internal static class XunitRunner
{
    private const string Abstractions = "xunit.abstractions", Execution = "xunit.execution.dotnet";
    private const string Common = "xunit.v3.common", Core = "xunit.v3.core";

    /// <summary>The options with which xunit lists each row of a theory, and starts no threads of its own for one test.</summary>
    private static readonly string[] SwitchedOn = ["PreEnumerateTheories", "DisableParallelization", "SynchronousMessageReporting"];

    public static async Task<List<RunnableTest>> ListVersion2(Assembly project)
    {
        Type Interface(string name) => Late.TypeIn(Abstractions, $"Xunit.Abstractions.{name}");
        var sink = Interface("IMessageSink");
        var info = Late.New(Late.TypeIn(Execution, "Xunit.Sdk.ReflectionAssemblyInfo"), project);
        var sources = Late.Implement(Interface("ISourceInformationProvider"), (_, _) => null);
        var remarks = new List<object>();
        var framework = NewFramework(remarks.Add);
        var discoverer = Late.Call(framework, "GetDiscoverer", info)!;
        var executor = Late.Call(framework, "GetExecutor", project.GetName())!;
        var messages = new List<object>();
        var discovery = Options(Interface("ITestFrameworkDiscoveryOptions"));
        await Until("IDiscoveryCompleteMessage", sink, messages.Add, heard => Late.Call(discoverer, "Find", false, heard, discovery))
            .ConfigureAwait(false);
        var found = messages.FindAll(one => Late.Is(one, "ITestCaseDiscoveryMessage"))
            .ConvertAll(one => TestOf(Late.Get<object>(one, "TestCase")));
        var trouble = remarks.Where(one => Late.Is(one, "IDiagnosticMessage")).Select(one => Late.Get<string>(one, "Message"))
            .FirstOrDefault(text => text.StartsWith("Exception during discovery", StringComparison.Ordinal));
        return trouble is null ? found : [.. found, .. Unlisted(project, found, trouble)];

        RunnableTest TestOf(object test)
        {
            var listed = Listed(
                test, Late.Get<string>(test, "TestMethod", "TestClass", "Class", "Name"),
                Late.Get<string>(test, "TestMethod", "Method", "Name"), Late.Get<string>(test, "DisplayName"));
            var fresh = Copier(test, one => Late.Call(discoverer, "Serialize", one), text => Late.Call(executor, "Deserialize", text));
            return new(listed, results => Run(fresh(), results));
        }

        object NewFramework(Action<object> remark) =>
            Late.New(Late.TypeIn(Execution, "Xunit.Sdk.TestFrameworkProxy"), info, sources, Sink(sink, remark));

        // A project's own framework may set static fields, which each process must have done for it.
        Task Run(object test, TestResults results)
        {
            var ofRun = Late.Call(NewFramework(_ => { }), "GetExecutor", project.GetName())!;
            var options = Options(Interface("ITestFrameworkExecutionOptions"));
            return Until(
                "ITestAssemblyFinished", sink, message => Hear(message, results),
                heard => Late.Call(ofRun, "RunTests", Only(test, Interface("ITestCase")), heard, options));
        }
    }

    public static async Task<List<RunnableTest>> ListVersion3(Assembly project)
    {
        Type Interface(string name) => Late.TypeIn(Common, $"Xunit.Sdk.{name}");
        var serializer = Late.Get<object>(Interface("SerializationHelper"), "Instance");
        EnterContext();
        Late.Call(serializer, "AddRegisteredSerializers", project, new List<string>());
        var framework = NewFramework();
        var found = new List<RunnableTest>();
        Func<object, ValueTask<bool>> add = test =>
        {
            found.Add(TestOf(test));
            return new(true);
        };
        var discovery = Options(Interface("ITestFrameworkDiscoveryOptions"));
        await ((ValueTask)Late.Call(Late.Call(framework, "GetDiscoverer", project)!, "Find", add, discovery)!).ConfigureAwait(false);
        return found;

        RunnableTest TestOf(object test)
        {
            var listed = Listed(
                test, Late.Get<string?>(test, "TestClassName") ?? "", Late.Get<string?>(test, "TestMethodName") ?? "",
                Late.Get<string>(test, "TestCaseDisplayName"));
            var fresh = Copier(test, one => Late.Call(serializer, "Serialize", one), text => Late.Call(serializer, "Deserialize", text));
            return new(listed, results => Run(fresh(), results));
        }

        // From 4.0 on, another class makes it.
        object NewFramework() => Assembly.Load(Core).GetType("Xunit.v3.RegisteredEngineConfig") is { } engine
            ? Late.Call(engine, "GetTestFramework", project, null)!
            : Late.Call(Late.TypeIn(Core, "Xunit.v3.ExtensibilityPointFactory"), "GetTestFramework", project)!;

        static void EnterContext() => Late.Call(Late.TypeIn(Core, "Xunit.TestContext"), "SetForInitialization", null, false, false);

        async Task Run(object test, TestResults results)
        {
            EnterContext();
            var sink = Sink(Interface("IMessageSink"), message => Hear(message, results));
            var startUp = project.GetCustomAttributes().Where(one => Late.Is(one, "ITestPipelineStartupAttribute"))
                .Select(one => Late.New(Late.Get<Type>(one, "TestPipelineStartupType"))).FirstOrDefault();
            var ofRun = NewFramework();
            if (startUp is not null)
            {
                await ((ValueTask)Late.Call(startUp, "StartAsync", sink)!).ConfigureAwait(false);
                Late.Call(ofRun, "SetTestPipelineStartup", startUp);
            }

            var executor = Late.Call(ofRun, "GetExecutor", project)!;
            var options = Options(Interface("ITestFrameworkExecutionOptions"));
            var tests = Only(test, Interface("ITestCase"));
            await ((ValueTask)Late.Call(executor, "RunTestCases", tests, sink, options)!).ConfigureAwait(false);
            if (startUp is not null)
            {
                await ((ValueTask)Late.Call(startUp, "StopAsync")!).ConfigureAwait(false);
            }
        }
    }

    /// <summary>When an attribute throws, xunit 2 leaves the rest of its class out. Those tests must not just vanish.</summary>
    private static IEnumerable<RunnableTest> Unlisted(Assembly project, List<RunnableTest> found, string trouble)
    {
        var fact = Late.TypeIn("xunit.core", "Xunit.FactAttribute");
        var listed = found.Select(one => one.Listed.FullName).ToHashSet();
        var cause = trouble.Split('\n').LastOrDefault(line => line.Contains("Exception: ", StringComparison.Ordinal))?.Trim(' ', '-', '>');
        return
            from type in project.GetExportedTypes()
            where !type.IsAbstract || type.IsSealed
            from method in type.GetMethods()
            let name = $"{type.FullName}.{method.Name}"
            where !listed.Contains(name) && method.CustomAttributes.Any(one => one.AttributeType.IsAssignableTo(fact))
            select new RunnableTest(new(type.FullName!, name, name, []), _ =>
            {
                AgentEvent.Refuse($"xunit could not list it. The first error in the project was {cause}");
                return Task.CompletedTask;
            });
    }

    private static ListedTest Listed(object test, string type, string method, string displayName)
    {
        var traits =
            from trait in Late.Get<IEnumerable?>(test, "Traits")?.Cast<object>() ?? []
            from value in Late.Get<IEnumerable<string>>(trait, "Value")
            select KeyValuePair.Create(Late.Get<string>(trait, "Key"), value ?? "");
        return new(type, $"{type}.{method}", displayName, [.. traits]);
    }

    /// <summary>A run may change the arguments of a row, or dispose of them. So each run gets a copy, if xunit can make one.</summary>
    private static Func<object> Copier(object test, Func<object, object?> serialize, Func<object?, object?> deserialize)
    {
        if (test.GetType().GetProperty("TestMethodArguments")?.GetValue(test) is not object?[] arguments
            || arguments.All(one => one is null or string or ValueType or Type))
        {
            return () => test;
        }

        try
        {
            var text = serialize(test);
            return deserialize(text) is null ? () => test : () => deserialize(text)!;
        }
        catch (Exception e) when (e is not ProcessEnded)
        {
            return () => test;
        }
    }

    private static void Hear(object message, TestResults results)
    {
        if (Late.Is(message, "ITestPassed"))
        {
            results.Passed();
        }
        else if (Late.Is(message, "ITestSkipped"))
        {
            results.Skipped(Late.Get<string>(message, "Reason"));
        }
        else if (Late.Is(message, "ITestNotRun"))
        {
            results.Skipped("It is explicit.");
        }
        else if (Late.Is(message, "IFailureInformation") || Late.Is(message, "IErrorMetadata"))
        {
            string?[] All(string property) => Late.Get<string?[]>(message, property);
            var stack = string.Join('\n', Enumerable.Reverse(All("StackTraces"))); // the innermost cause first
            var where = Late.Is(message, "ITestFailed") ? "" : "(in the clean-up after it) ";
            results.Failed(All("ExceptionTypes")[0], where + string.Join(" ---> ", All("Messages")), stack);
        }
        else if (Late.Is(message, "ITestOutput"))
        {
            TestResults.Print(Late.Get<string>(message, "Output"));
        }
    }

    /// <summary>Starts something that reports to a sink, and waits for its last message.</summary>
    private static Task Until(string last, Type sink, Action<object> hear, Action<object> start)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        start(Sink(sink, message =>
        {
            hear(message);
            if (Late.Is(message, last))
            {
                done.TrySetResult();
            }
        }));
        return done.Task;
    }

    private static object Sink(Type type, Action<object> hear) => Late.Implement(type, (_, arguments) =>
    {
        hear(arguments[0]!);
        return true;
    });

    private static object Options(Type type) => Late.Implement(type, (method, arguments) =>
        method == "GetValue" && SwitchedOn.Contains($"{arguments[0]}".Split('.')[^1]) ? true : null);

    private static Array Only(object test, Type type)
    {
        var tests = Array.CreateInstance(type, 1);
        tests.SetValue(test, 0);
        return tests;
    }
}
