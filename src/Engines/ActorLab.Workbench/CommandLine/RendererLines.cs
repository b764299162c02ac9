using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Output that is a list of texts.</summary>
internal static class RendererLines
{
    /// <summary>Shows each text as a line of its own. A null, which a damaged file may hold, is an empty line.</summary>
    public static void ShowLines(this IRenderer renderer, IEnumerable<string?> texts, Tone tone = Tone.Plain)
    {
        foreach (var text in texts)
        {
            renderer.Show(new Output.Line([new Cell(text ?? "", tone)]));
        }
    }
}
