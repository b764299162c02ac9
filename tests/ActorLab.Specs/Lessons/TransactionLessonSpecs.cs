using System.Collections.Concurrent;
using System.Threading.Channels;
using ActorLab.Console;
using ActorLab.Specs.Processes;
using static ActorLab.Specs.Lessons.Classroom;

namespace ActorLab.Specs.Lessons;

/// <summary>The lessons on transactions, and what a student meets who goes on at the prompt.</summary>
[Trait("Tier", "Weekly")]
public sealed class TransactionLessonSpecs(Classroom room) : IClassFixture<Classroom>
{
    public static TheoryData<string> Names => Classroom.Lessons(sharded: true);

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Every_step_comes_true(string lesson) => await Play(await room.Lab("tx"), lesson);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Each_goal_on_versions_is_reached_by_hand() => await PlayByHand(await room.Lab("tx"), "mvcc");

    [Fact]
    public async Task A_blocked_write_returns_to_the_prompt_but_holds_up_a_script()
    {
        var lab = await room.Lab("tx");
        await Says(lab, "tx run \"write door 0\" --timeout 1m", "committed"); // Starts the range, so only the lock delays what follows.
        await Says(lab, "tx begin holder --node n2", "began");
        await Says(lab, "tx write holder door 1 --node n2", "done");
        await Says(lab, "tx begin patient", "began");
        await Says(lab, "tx begin hasty", "began");
        var script = await lab.Pbm("tx write hasty door 2 --timeout 2s");
        Assert.Equal(1, script.Exit);
        Assert.StartsWith("Session hasty was aborted", script.Output, StringComparison.Ordinal);

        using var client = new PbmClient(new PbmAddress("127.0.0.1", lab.Run.Port), () => LabToken.Read(lab.Run.TokenFile));
        using var screen = new Screen();
        var session = new PbmSession(client, new PbmIo(TextReader.Null, screen, screen));
        var prompt = new PbmPrompt(session, new PbmOptions(), screen, new PromptHistory(null)).Run(default);
        await Type("tx write patient door 3", "patient waits for holder.");
        await Type("tx status", "patient waits for holder: write door 3");
        await Type("tx abort holder --node n2", "tx write patient door 3: done");
        await Type("tx commit patient", "committed");
        await Type("exit", "");
        Assert.Equal(0, await prompt);

        Task Type(string line, string answer)
        {
            screen.Type($"{line}\r");
            return lab.Until(() => screen.Text.Contains(answer, StringComparison.Ordinal), LabProcess.StartLimit, $"it says {answer}");
        }
    }

    private sealed class Screen : StringWriter, ITerminal
    {
        private readonly Channel<char> _keys = Channel.CreateUnbounded<char>();
        private readonly ConcurrentQueue<string?> _written = [];

        public int Width => 200;

        public string Text => string.Concat(_written);

        public void Type(string keys) => keys.ToList().ForEach(key => _keys.Writer.TryWrite(key));

        public async Task<ConsoleKeyInfo> ReadKey(CancellationToken stopped) =>
            new(await _keys.Reader.ReadAsync(stopped), ConsoleKey.None, false, false, false);

        public override void Write(string? value) => _written.Enqueue(value);

        public override void WriteLine(string? value) => _written.Enqueue($"{value}\n");
    }
}
