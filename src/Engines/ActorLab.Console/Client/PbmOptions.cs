using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>What the command line of <c>pbm</c> says before its palette and command are looked at.</summary>
public sealed record PbmOptions
{
    public PbmAddress Address { get; init; } = PbmAddress.Default;

    public bool Json { get; init; }

    public bool Help { get; init; }

    public bool AllowRemote { get; init; }

    public bool KeepGoing { get; init; }

    public string? TokenFile { get; init; }

    /// <summary>Palette, command and arguments, without the switches of <c>pbm</c> itself.</summary>
    public IReadOnlyList<string> Command { get; init; } = [];

    /// <summary>Whether the command line has the <see cref="Address"/>.</summary>
    internal bool IsAddressed { get; init; }

    /// <summary>Where the lab keeps its token; null for the default place of its port.</summary>
    internal string? OwnTokenFile { get; init; }

    /// <summary>Turns what is typed at the prompt, even an empty line, into the command that it is short for.</summary>
    public Func<string, string>? Expand { get; init; }

    /// <summary>Takes over the remaining output of a command that waits for another one; null where the command has to be awaited.</summary>
    internal Action<IReadOnlyList<string>, IAsyncEnumerator<Output>>? FinishLater { get; init; }

    private static readonly string[] Switches = ["--json", "--help", "--token-file", "--allow-remote", "--keep-going"];

    /// <summary>
    /// Reads <c>[host:port] palette command [switches]</c>; switches of <c>pbm</c> may stand anywhere before <c>--</c>.
    /// </summary>
    /// <exception cref="BadInput">
    /// An unknown switch before the palette, a switch without its value, or an address that is none or may not be used.
    /// </exception>
    public static PbmOptions Parse(IReadOnlyList<string> args)
    {
        var options = new PbmOptions();
        var command = new List<string>();
        for (var i = 0; i < args.Count; i++)
        {
            if (args[i] == "--")
            {
                command.AddRange(args.Skip(i));
                break;
            }
            if (!options.IsAddressed && command.Count == 0 && PbmAddress.LooksLikeOne(args[i]))
            {
                options = options with { Address = PbmAddress.Parse(args[i]), IsAddressed = true };
            }
            else if (args[i] == "--token-file")
            {
                options = options with
                {
                    TokenFile = ++i < args.Count ? args[i] : throw new BadInput("--token-file needs the path of a lab's token file."),
                };
            }
            else if (args[i].StartsWith("--token-file=", StringComparison.Ordinal))
            {
                options = options with { TokenFile = args[i]["--token-file=".Length..] };
            }
            else if (WithFlag(options, args[i]) is { } changed)
            {
                options = changed;
            }
            else if (command.Count == 0 && args[i].Length > 1 && args[i][0] == '-')
            {
                throw new BadInput(Suggest.Unknown("switch of pbm", args[i].Split('=')[0], Switches));
            }
            else
            {
                command.Add(args[i]);
            }
        }
        RequireAllowed(options);
        // Quotes round the whole command are easily typed, and no palette has a blank in its name.
        return options with { Command = command is [var whole] && whole.Contains(' ') ? CommandLine.Split(whole) : command };
    }

    /// <summary>
    /// Reads a line of a prompt or a script, where the lab is settled and only <c>--json</c> and <c>--help</c> can be
    /// added.
    /// </summary>
    public static PbmOptions ParseLine(IReadOnlyList<string> tokens, PbmOptions settled)
    {
        var end = tokens.TakeWhile(t => t != "--").Count();
        var ours = tokens.Take(end).Skip(tokens is ["pbm", _, ..] ? 1 : 0).ToList(); // copied from a page, where a shell would run it
        return settled with
        {
            Json = settled.Json || ours.Contains("--json"),
            Help = ours.Contains("--help") || ours.Contains("-h"),
            Command = [.. ours.Where(t => t is not ("--json" or "--help" or "-h")), .. tokens.Skip(end)],
        };
    }

    /// <summary><c>--token-file</c>, else <c>ACTORLAB_TOKEN_FILE</c>, else where the lab on this port puts it.</summary>
    public string TokenPath(Func<string, string?> environment) =>
        TokenFile
        ?? (environment("ACTORLAB_TOKEN_FILE") is { Length: > 0 } named ? named : OwnTokenFile ?? LabToken.DefaultPath(Address.Port));

    /// <summary>Without an address, it means the lab that runs in this data folder, if there is one.</summary>
    internal PbmOptions OrLabIn(string folder) =>
        !IsAddressed && FolderLab.In(folder) is { } lab ? this with { Address = lab.Address, OwnTokenFile = lab.TokenFile } : this;

    private static PbmOptions? WithFlag(PbmOptions options, string arg) => arg switch
    {
        "--json" => options with { Json = true },
        "--help" or "-h" => options with { Help = true },
        "--allow-remote" => options with { AllowRemote = true },
        "--keep-going" => options with { KeepGoing = true },
        _ => null,
    };

    private static void RequireAllowed(PbmOptions options)
    {
        if (!options.Address.IsLoopback && !options.AllowRemote)
        {
            throw new BadInput($"{options.Address} is not on this machine, and the token would cross the network unencrypted. Add --allow-remote if you want that.");
        }
    }
}
