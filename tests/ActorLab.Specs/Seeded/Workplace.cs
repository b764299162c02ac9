using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Controller;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Seeded;

/// <summary>A folder in which <c>lab</c> runs, and which is removed afterwards.</summary>
internal sealed class Workplace : IDisposable
{
    /// <summary>How long each command may take.</summary>
    public TimeSpan Limit { get; init; } = TimeSpan.FromMinutes(5);

    public string Folder { get; } = LabProcess.NewFolder();

    /// <summary>Writes a file, and makes its folders.</summary>
    public void Write(string name, string text)
    {
        var path = Path.Combine(Folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    /// <returns>All that it printed.</returns>
    public Task<string> Lab(int exit, params string[] arguments) => Run(exit, OwnProgram.StartInfo(arguments));

    /// <inheritdoc cref="Lab"/>
    public Task<string> Typing(string input, int exit, params string[] arguments) => Run(exit, OwnProgram.StartInfo(arguments), input);

    /// <inheritdoc cref="Lab"/>
    public async Task<string> Run(int exit, ProcessStartInfo start, string? input = null)
    {
        start.RedirectStandardInput |= input is not null;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.WorkingDirectory = Folder;
        using var lab = Process.Start(start)!;
        try
        {
            if (input is not null)
            {
                await lab.StandardInput.WriteAsync(input);
                lab.StandardInput.Close();
            }

            var text = string.Join('\n', await Task.WhenAll(lab.StandardOutput.ReadToEndAsync(), lab.StandardError.ReadToEndAsync())
                .WaitAsync(Limit));
            await lab.WaitForExitAsync();
            Assert.True(
                lab.ExitCode == exit, $"{start.FileName} {string.Join(' ', start.ArgumentList)} ended with {lab.ExitCode}:\n{text}");
            return text;
        }
        finally
        {
            lab.Kill();
        }
    }

    public static List<JsonNode> RunsIn(string output) =>
        [.. output.Split('\n').Where(line => line.StartsWith('{')).Select(line => JsonNode.Parse(line)!)];

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
