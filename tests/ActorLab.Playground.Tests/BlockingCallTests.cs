using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text;
using ActorLab.Playground;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;

namespace ActorLab.Tests.Playground;

/// <summary>
/// The programs run with typed lines that only <see cref="Waits"/> can see. <c>Later</c> is a task that completes only when the program
/// has returned to its caller, so a program that still blocks on it never ends.
/// </summary>
public sealed class BlockingCallTests
{
    private const string Surroundings = """
        global using System;
        global using System.Collections.Concurrent;
        global using System.Collections.Generic;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Akka.Actor;
        global using Microsoft.Extensions.Hosting;
        global using static Probe;
        public static class Probe
        {
            public static Action<object> Say;
            public static Task<int> Later;
            public static async Task<int> Failing() { await Later; throw new FormatException(); }
        }
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    internal static readonly MetadataReference[] References =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).Split('.')
                is ["System" or "Akka" or "netstandard", ..] or ["Microsoft", "Extensions", ..])
            .Where(path => Path.GetFileName(path) != "System.Linq.Async.dll")
            .Append(typeof(Waits).Assembly.Location)
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    [Theory]
    [InlineData("Say(Console.ReadLine() + Console.In.ReadLine() + await Console.In.ReadLineAsync());", "ab")]
    [InlineData("Say(Console.ReadKey().Key); Say(Console.ReadKey(true).KeyChar); Say(Console.ReadKey().Key);", "A b Enter")]
    [InlineData("Say(Console.Read()); Say(Console.ReadLine()); Say(Console.Read()); Say(Console.Read());", "97 b 10 -1")]
    [InlineData("Say(Later.Wait(0)); Later.Wait(); Say(Later.Wait(timeout: TimeSpan.Zero)); Thread.Sleep(0);", "False True")]
    [InlineData("""Say($"{Later.Result:D2}"); Say(string.Format("{0}{1}{2}{3}", 1, 2, 3, Later.Result));""", "07 1237")]
    [InlineData("Say(Later.ConfigureAwait(false).GetAwaiter().GetResult() + new ValueTask<int>(Later).Result);", "14")]
    [InlineData("Task none = null; none?.Wait(); Later?.ContinueWith(_ => Say(1))?.Wait(); Say(2);", "1 2")]
    [InlineData("Say(Task.WaitAny([Later], 0)); Task.WaitAll(Later, Later); Task.WaitAll([Later]); Say(Task.WaitAny(Later));", "-1 0")]
    [InlineData("var e = new AutoResetEvent(false); Later.ContinueWith(_ => e.Set()); Say(e.WaitOne()); Say(e.WaitOne(0));", "True False")]
    [InlineData("var e = new ManualResetEventSlim(); Later.ContinueWith(_ => e.Set()); e.Wait(); Say(e.IsSet);", "True")]
    [InlineData("var e = new CountdownEvent(1); Later.ContinueWith(_ => e.Signal()); e.Wait(); Say(e.IsSet);", "True")]
    [InlineData("var s = new SemaphoreSlim(0); Later.ContinueWith(_ => s.Release()); s.Wait(); Say(s.Wait(0));", "False")]
    [InlineData("var c = new BlockingCollection<int>(); Later.ContinueWith(_ => c.Add(3)); Say(c.Take());", "3")]
    [InlineData("SpinWait.SpinUntil(() => Later.IsCompleted); Say(1);", "1")]
    [InlineData("var h = new HostBuilder().Start(); Later.ContinueWith(_ => h.StopAsync()); h.WaitForShutdown(); Say(1);", "1")]
    [InlineData("Func<Task> f = async () => Say(Console.ReadLine()); await f();", "ab")]
    [InlineData("Task<string> t = Task.Run(() => Console.ReadLine()); Say(t.Result);", "ab")]
    [InlineData("Task<string> t = Task.Run(Console.ReadLine); Say(t.Result);", "ab")]
    [InlineData("Task<string> t = Task.Run(Read); Say(t.Result); string Read() => Console.ReadLine();", "ab")]
    [InlineData("Task<string> t = Task.Run(() => Task.FromResult(Console.ReadLine())); Say(t.Result);", "ab")]
    [InlineData("Task<string> t = Task.Factory.StartNew(() => Console.ReadLine()); Say(t.Result);", "ab")]
    [InlineData("Task.Factory.StartNew(Echo).Wait(); Say(1); void Echo() => Say(Console.ReadLine());", "ab 1")]
    [InlineData("string line; Read(); Say(line); void Read() { line = Console.ReadLine(); }", "ab")]
    [InlineData("Span<int> s = stackalloc int[1]; Say(s[0]); Say(Console.ReadLine());", "0 ab")]
    public async Task A_blocking_call_is_awaited(string program, string expected) => Assert.Equal(expected, await Run(["ab", ""], program));

    [Theory]
    [InlineData("Failing().Wait();", "AggregateException")]
    [InlineData("Say(Failing().Result);", "AggregateException")]
    [InlineData("Task.WaitAll(Failing(), Later);", "AggregateException")]
    [InlineData("Failing().GetAwaiter().GetResult();", "FormatException")]
    [InlineData("Say(new ValueTask<int>(Failing()).Result);", "FormatException")]
    [InlineData("Later.Wait(new CancellationToken(true));", "OperationCanceledException")]
    [InlineData("new SemaphoreSlim(0).Wait(new CancellationToken(true));", "OperationCanceledException")]
    // Akka's inbox can miss a deadline that is due just as it gets the request, so this one is not the shortest.
    [InlineData("""using var s = ActorSystem.Create("test"); Inbox.Create(s).Receive(TimeSpan.FromSeconds(0.3));""", "TimeoutException")]
    [InlineData("Thread.Sleep(-2);", "ArgumentOutOfRangeException")]
    [InlineData("var c = new BlockingCollection<int>(); Later.ContinueWith(_ => c.CompleteAdding()); c.Take();",
        "InvalidOperationException")]
    public async Task A_wait_throws_what_it_threw_before(string statement, string expected) =>
        Assert.Equal(expected, await Run([], $"try {{ {statement} }} catch (Exception e) {{ Say(e.GetType().Name); }}"));

    [Theory]
    [InlineData("static void Main() => Say(Console.ReadLine());", "a")]
    [InlineData("[STAThread] static int Main(string[] args) { Say(Console.ReadLine()); return 3; }", "a exit 3")]
    [InlineData("static Task<int> Main() { Say(Console.ReadLine()); return Later; }", "a exit 7")]
    [InlineData("static Action again = Main; static void Main() { if (Console.ReadLine() is { } s) { Say(s); Main(); } }", "a b")]
    public async Task Main_becomes_async(string members, string expected) =>
        Assert.Equal(expected, await Run(["a", "b"], $"class Program {{ {members} }}"));

    [Fact]
    public async Task Methods_are_followed_across_files_and_clean_up_in_order() => Assert.Equal("a b finally 2 disposed", await Run(
        ["a", "b"],
        "using var menu = new Menu(); try { Say(menu.Count<int>()); } finally { Thread.Sleep(0); }",
        """
        class Menu : IDisposable
        {
            public int Unused => Next();
            public int Count<T>() { try { return Next(); } finally { Say("finally"); } }
            public void Dispose() => Say("disposed");
            int Next() => Console.ReadLine() is { } line ? line.Echo(this) + 1 : 0;
            public int Again() => Next();
        }
        static class Lines { public static int Echo(this string line, Menu menu) { Say(line); return menu.Again(); } }
        """));

    [Fact]
    public void Lines_stay_the_readers()
    {
        using var image = new PEReader(new MemoryStream(Emit("""
            class Program
            {
                static void Ask()
                {
            #region Left open
                    Console
                        .ReadLine();
                    Inner();
                    void Inner() { Later.Wait(); Fail(); }
                }
            #endregion
                static void Main() => Ask();
                static void Fail() => throw new FormatException();
            }
            """)));
        var entry = image.ReadDebugDirectory().Single(entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
        using var symbols = image.ReadEmbeddedPortablePdbDebugDirectoryData(entry);
        var (code, pdb) = (image.GetMetadataReader(), symbols.GetMetadataReader());
        IEnumerable<int> LinesOf(string name) =>
            from handle in code.MethodDefinitions
            let method = code.GetMethodDefinition(handle)
            let fullName = $"{code.GetString(code.GetTypeDefinition(method.GetDeclaringType()).Name)}.{code.GetString(method.Name)}"
            where fullName.StartsWith(name, StringComparison.Ordinal)
            from point in pdb.GetMethodDebugInformation(handle).GetSequencePoints()
            where !point.IsHidden && pdb.GetString(pdb.GetDocument(point.Document).Name) == "File0.cs"
            select point.StartLine;

        Assert.Equal([4, 6, 8, 10], LinesOf("Program.Ask"));
        Assert.Equal([4, 6, 8, 10], LinesOf("<Ask__Async>"));
        Assert.Equal([9], LinesOf("<<Ask__Async>g__Inner__Async").Distinct());
        Assert.Equal([13], LinesOf("Program.Fail"));
    }

    [Theory]
    [InlineData("Say(1);")]
    [InlineData("Thread.Sleep(1); class Thread { public static void Sleep(int millis) { } }")]
    [InlineData("""new System.IO.StringReader("").ReadLine(); Say(new[] { 1 }.Take(1));""")]
    [InlineData("unsafe { Later.Wait(); }")]
    [InlineData("try { } catch when (Later.Wait(1)) { }")]
    [InlineData("Say(from x in new[] { Later } select x.Result);")]
    [InlineData("Say(nameof(Later.Result)); Say(new { Later.Result }); Say(Later?.Result);")]
    [InlineData("System.Linq.Expressions.Expression<Func<int>> e = () => Later.Result;")]
    [InlineData("""var s = "a".AsSpan(); while (true) { Say(s[0]); Later.Wait(); }""")]
    [InlineData("""foreach (var c in "a".AsSpan()) { Later.Wait(); }""")]
    [InlineData("Say(new[] { 1 }.Contains(Later.Result));")]
    [InlineData("F(out var x); void F(out int y) => y = Later.Result;")]
    [InlineData("F(); IEnumerable<int> F() { yield return Later.Result; }")]
    [InlineData("Say(new C().P); class C { public C() { Later.Wait(); } public int P => Later.Result; }")]
    [InlineData("new C().F(); class C { public virtual void F() => Later.Wait(); }")]
    [InlineData("new S().F(); struct S { int x; public void F() => x = Later.Result; }")]
    public void What_cannot_await_stays(string program) => AssertStays(program);

    [Theory]
    [InlineData("UntypedActor { protected override void OnReceive(object m) { Later.Wait(); RunTask(() => { }); }")]
    [InlineData("UntypedActor { protected override void OnReceive(object m) => Later.Wait(); void F() => OnReceive(1);")]
    [InlineData("ReceiveActor { protected override void PreStart() => Later.Wait();")]
    [InlineData("ReceiveActor { A() { Become(() => Later.Wait()); Receive<int>(m => Later.Wait(m)); }")]
    public void A_doubtful_handler_stays(string actor) => AssertStays($"Say(1); class A : {actor} }}");

    [Fact]
    public void Code_with_errors_does_not_make_it_throw()
    {
        const string Whole = """
            class A : ReceiveActor { A() { Receive<int>(m => { F(); }); Task.Run(F); }
            static void Main() { int x; L(); void L() => Later?.Wait(); } void F() { Say(Later.Result); Main(); } }
            """;
        for (var cut = 0; cut < Whole.Length; cut += 3)
        {
            Assert.Null(Record.Exception(() => BlockingCalls.Rewrite(Compile(Whole[..cut]))));
            Assert.Null(Record.Exception(() => BlockingCalls.Rewrite(Compile(Whole.Remove(cut, 1)))));
        }
    }

    private static void AssertStays(string program)
    {
        var compilation = Compile(program);
        Assert.DoesNotContain(compilation.GetDiagnostics(), diagnostic => diagnostic.Severity == DiagnosticSeverity.Error);
        Assert.Null(BlockingCalls.Rewrite(compilation));
    }

    private static CSharpCompilation Compile(params string[] files) => CSharpCompilation.Create(
        "Program",
        files.Append(Surroundings)
            .Select((text, index) => CSharpSyntaxTree.ParseText($"#line 1 \"File{index}.cs\"\n{text}", encoding: Encoding.UTF8)),
        References,
        new CSharpCompilationOptions(OutputKind.ConsoleApplication, allowUnsafe: true, concurrentBuild: false));

    private static byte[] Emit(params string[] files)
    {
        var rewritten = BlockingCalls.Rewrite(Compile(files));
        Assert.NotNull(rewritten);
        using var image = new MemoryStream();
        var result = rewritten.Emit(image, options: new EmitOptions(debugInformationFormat: DebugInformationFormat.Embedded));
        var errors = result.Diagnostics.Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error);
        Assert.True(result.Success, $"{string.Join('\n', errors)}\n{rewritten.SyntaxTrees[0]}");
        return image.ToArray();
    }

    /// <returns>What the program has said, with spaces between.</returns>
    private static async Task<string> Run(string[] typed, params string[] files)
    {
        var assembly = Assembly.Load(Emit(files));
        var said = new List<object>();
        var later = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        var lines = new Queue<string>(typed);
        Waits.NextLine = () => later.Task.ContinueWith(_ => lines.TryDequeue(out var line) ? line : null, TaskScheduler.Default);
        Waits.Threads = new PoolThreads();
        assembly.GetType("Probe")!.GetField("Say")!.SetValue(null, (Action<object>)said.Add);
        assembly.GetType("Probe")!.GetField("Later")!.SetValue(null, later.Task);
        var main = assembly.EntryPoint!.DeclaringType!.GetMethods(BindingFlags.Static | BindingFlags.NonPublic)
            .Single(method => method.Name is "Main" or "<Main>$");
        object[] arguments = [.. main.GetParameters().Select(_ => Array.Empty<string>())];
        var running = await Task.Run<object?>(() => main.Invoke(null, arguments)).WaitAsync(Limit);
        later.SetResult(7);
        await Assert.IsAssignableFrom<Task>(running).WaitAsync(Limit);
        if (running is Task<int> exitCode)
        {
            said.Add($"exit {await exitCode}");
        }

        return string.Join(' ', said);
    }

    /// <summary>What needs a thread's identity is tested on the event loop, in <see cref="Parity.ParityTests"/>.</summary>
    private sealed class PoolThreads : IThreads
    {
        public bool CanYield => true;

        public bool HasBlockedCall => false;

        public void Block(Task awaited, Action continuation) => awaited.ContinueWith(_ => continuation(), TaskScheduler.Default);

        public Task RunHandler(Func<Task> handler) => throw new NotSupportedException();

        public Task<IDisposable> Lock(object gate) => throw new NotSupportedException();
    }
}
