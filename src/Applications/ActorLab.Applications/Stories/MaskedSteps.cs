using ActorLab.Agent;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Masks the secrets in a process's steps before the stage gets them. That cannot wait for the finished frames, which shorten texts, and
/// show values without the names that mark them as secrets.
/// </summary>
internal sealed class MaskedSteps
{
    private readonly Dictionary<string, string> _masked = [];

    public NodeSteps Of(NodeSteps process)
    {
        var names = process.Places.ToDictionary(place => place.Id, place => place.Name);
        return process with
        {
            Places = Array.ConvertAll(process.Places, place => place with { Name = Hide(place.Name) }),
            Steps = Array.ConvertAll(process.Steps, step => step with
            {
                Text = step.Text is null ? null : Hide(step.Text),
                New = step.New is null ? null : Of(step.New, names[step.New.To], isShown: step.Source is not null),
                Fields = step.Fields is null ? null : Array.ConvertAll(step.Fields, Of),
            }),
        };
    }

    /// <summary>A message with a secret shows none of its values. Nor does one of Akka's own, unless the user's code has sent it.</summary>
    private NodeHop Of(NodeHop hop, string receiver, bool isShown) =>
        (isShown || hop.Traits.HasFlag(HopTraits.Own)) && !HasSecret($"{receiver}: {hop.Text}")
            ? hop
            : hop with { Label = NameOf(hop), Text = NameOf(hop) };

    private NodeField Of(NodeField field) =>
        HasSecret($"{field.Name} = {field.Text}") ? field with { Label = Secrets.Masked, Text = Secrets.Masked } : field;

    private string NameOf(NodeHop hop) => hop.Type == "" ? Secrets.Masked : Hide(hop.Type);

    private bool HasSecret(string text) => Hide(text) != text;

    private string Hide(string text) => _masked.TryGetValue(text, out var masked) ? masked : _masked[text] = Secrets.Hide(text);
}
