using ActorLab.Console;

namespace ActorLab.Workbench;

/// <summary>The commands of <c>time</c>. Hosts add handlers.</summary>
public static class TimeSyntax
{
    public const string AnyHighlight = "highlight";

    private const int MaxSlow = 10_000;

    public static Command Slow => Of(
        "slow 20", "Lets timers, clocks, messages and time limits run so many times slower.",
        Parameter.Integer("factor", "how many times slower").Between(1, MaxSlow));

    public static Command Pause => Of("pause", "Stops time. Messages stay in flight, and timers stay as they are.");

    public static Command Step => Of(
        "step 3", "Pauses, and then delivers the next message or fires the next timer.",
        Parameter.Integer("count", "how many steps").Between(1, 1_000).Or(1));

    public static Command Until => Of(
        "until election", "Lets time run to the next highlight, or until a kind of message is sent, and pauses there.",
        Parameter.Text("moment", $"election, decision, cut, {AnyHighlight} for any of them, or the name of a message", 100),
        Parameter.Integer("slow", "how many times slower time runs until then").AsSwitch().Between(1, MaxSlow),
        Parameter.Flag("or-past", "if you have stepped over such a moment since the last time until, show that one instead"),
        Parameter.Duration("timeout", "how long to wait, in real time").AsSwitch()
            .Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)).Or(TimeSpan.FromSeconds(60)));

    public static Command Show => Of("show", "Lists the messages in flight and the armed timers.");

    public static Command Resume => Of("resume", "Lets time run at full speed again.");

    public static Command Deliver => Of("deliver 7", "Delivers a message in flight now.", Message);

    public static Command Drop => Of("drop 7", "Loses a message in flight.", Message);

    public static Command Duplicate => Of("duplicate 7", "Puts a copy beside a message in flight.", Message);

    public static Command Hold => Of("hold 7", "Keeps a message under way until you deliver or drop it.", Message);

    private static Parameter Message => Parameter.Integer("message", "its number, from time show or a click on it");

    private static Command Of(string example, string description, params Parameter[] own) => FaultSyntax.Of($"time {example}", description,
    [
        .. own,
        Parameter.Text("scenario", "which one; the one whose time is held, or else the last one started, when left out", 100).AsSwitch(),
    ]);
}
