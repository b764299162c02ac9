using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>The checker's steps in the words of the live page.</summary>
internal static class StepWords
{
    private const int MaxText = 200;

    public static List<ToldTurn> Tell(Subject subject, StoryStep step)
    {
        if (step.Kind == StepKind.Boot)
        {
            return [Plain("", "The run starts")];
        }

        return step.Kind == StepKind.Restart ? [Of(subject, step), .. step.Boots.Select(boot => Of(subject, boot))] : [Of(subject, step)];
    }

    public static ToldTurn Of(Subject subject, StoryStep step)
    {
        if (step is { Input: { } input, After: { } after }
            && subject.Tell(new Happening(step.Where, input, input is Input.Boot ? null : step.Before, after, step.Effects)) is { } told)
        {
            return step.Torn is null ? told : told with { Why = told.Why == "" ? step.Torn : $"{told.Why}; {step.Torn}", Highlight = null };
        }

        return (step.Kind, step.Input) switch
        {
            (StepKind.Step, _) => Plain(step.Process ?? "", step.Text) with { Why = step.Error ?? string.Join(", ", ChangesOf(step)) },
            (StepKind.Drop, Input.Deliver letter) => Plain($"{step.Where}", $"{NameOf(letter, step.Where)} is lost"),
            (StepKind.Duplicate, Input.Deliver letter) => Plain($"{step.Where}", $"{NameOf(letter, step.Where)} is repeated"),
            (StepKind.Lost, Input.Deliver letter) => Plain($"{step.Where}", $"{NameOf(letter, step.Where)} finds its node down"),
            (StepKind.Deliver, Input.Deliver letter) when letter.Sender == step.Where && step is { Error: null, Torn: null } =>
                ToldTurn.Of(step.Where, $" gets its own {MessageNames.Of(letter.Message)}") with { IsOwnMessage = true },
            (StepKind.Tick, _) => Plain("", step.Text),
            (StepKind.Restart, _) => Plain($"{step.Where}", step.Text) with { Why = string.Join("; ", TornBoots(step)) },
            _ => Plain($"{step.Where}", step.Text) with { Why = step.Error ?? step.Torn ?? "" },
        };
    }

    public static IEnumerable<string> ChangesOf(StoryStep step) => step.Changed.Select(change => $"{change.Path} = {change.After}");

    private static IEnumerable<string> TornBoots(StoryStep restart) => restart.Boots.Select(boot => boot.Torn).OfType<string>();

    private static string NameOf(Input.Deliver letter, Address to) =>
        $"{MessageNames.Of(letter.Message)} from {letter.Sender.Node} to {to.Node}";

    private static ToldTurn Plain(string role, string what) => new(role, SafeText.Shorten(what, MaxText), "", "", null);
}
