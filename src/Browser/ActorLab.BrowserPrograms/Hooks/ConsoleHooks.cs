using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>A console without colours or a cursor. In a browser, .NET throws at all of these.</summary>
internal static class ConsoleHooks
{
    private const string Console = "System.Console";
    private const string CannotWait = "reads the console where the page cannot suspend it: read in Main, an async method or a handler";
    private const int Columns = 100;

    /// <summary>The compiler has turned most reads into awaits. Any other can only take a line that was typed before.</summary>
    [Hook(Console, "ReadLine()", Console)]
    public static string? ReadLine()
    {
        if (!HasInput())
        {
            CodeGuard.Refuse(CannotWait);
        }

        return ProgramProcess.Current!.NextLine().Result;
    }

    [Hook(Console, "Read()", Console, IsBefore = true)]
    [Hook(Console, "ReadKey()", Console, IsBefore = true)]
    [Hook(Console, "get_In()", Console, IsBefore = true)]
    public static void Read() => CodeGuard.Refuse(CannotWait);

    [Hook(Console, "ReadKey(Boolean)", Console, IsBefore = true)]
    public static void ReadKey(ref bool isHidden) => CodeGuard.Refuse(CannotWait);

    [Hook(Console, "get_KeyAvailable()", Console)]
    public static bool HasInput() => ProgramProcess.Current?.Input.HasLine == true;

    [Hook(Console, "get_ForegroundColor()", Console)]
    [Hook(Console, "get_BackgroundColor()", Console)]
    public static ConsoleColor GetColour() => ConsoleColor.Gray;

    [Hook(Console, "get_WindowWidth()", Console)]
    [Hook(Console, "get_WindowHeight()", Console)]
    [Hook(Console, "get_BufferWidth()", Console)]
    public static int GetSize() => Columns;

    [Hook(Console, "get_CursorLeft()", Console)]
    [Hook(Console, "get_CursorTop()", Console)]
    public static int GetCursor() => 0;

    [Hook(Console, "ResetColor()", Console)]
    [Hook(Console, "Clear()", Console)]
    [Hook(Console, "Beep()", Console)]
    public static void Ignore()
    {
    }

    [Hook(Console, "set_ForegroundColor(ConsoleColor)", Console)]
    [Hook(Console, "set_BackgroundColor(ConsoleColor)", Console)]
    public static void IgnoreColour(ConsoleColor colour)
    {
    }

    [Hook(Console, "set_CursorVisible(Boolean)", Console)]
    [Hook(Console, "set_TreatControlCAsInput(Boolean)", Console)]
    public static void IgnoreSwitch(bool isOn)
    {
    }

    [Hook(Console, "SetCursorPosition(Int32,Int32)", Console)]
    [Hook(Console, "SetWindowSize(Int32,Int32)", Console)]
    public static void IgnorePosition(int left, int top)
    {
    }

    [Hook(Console, "set_Title(String)", Console)]
    [Hook(Console, "set_OutputEncoding(Encoding)", Console)]
    [Hook(Console, "set_InputEncoding(Encoding)", Console)]
    [Hook(Console, "add_CancelKeyPress(ConsoleCancelEventHandler)", Console)]
    [Hook(Console, "remove_CancelKeyPress(ConsoleCancelEventHandler)", Console)]
    public static void IgnoreValue(object value)
    {
    }
}
