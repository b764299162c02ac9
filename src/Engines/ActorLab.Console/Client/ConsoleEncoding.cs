using System.Text;

namespace ActorLab.Console;

/// <summary>Windows writes in a code page that has neither the lines of tables nor most of what users store.</summary>
public static class ConsoleEncoding
{
    /// <summary>Call it before anything is written. The shell gets its own code page back when this process ends.</summary>
    public static void UseUtf8()
    {
        if (OperatingSystem.IsWindows() && System.Console.OutputEncoding is var before && before.CodePage != Encoding.UTF8.CodePage)
        {
            Set(new UTF8Encoding(false));
            AppDomain.CurrentDomain.ProcessExit += (_, _) => Set(before);
        }
    }

    private static void Set(Encoding encoding)
    {
        try
        {
            System.Console.OutputEncoding = encoding;
        }
        catch (IOException)
        {
            // A process without a console has no code page to set.
        }
    }
}
