using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Testing;

/// <summary>What a spec's start-up functions have captured, and so hand to every node: further functions, and test doubles.</summary>
internal sealed class CapturedValues
{
    private readonly HashSet<object> _seen = new(ReferenceEqualityComparer.Instance);

    public CapturedValues(SpecOptions options)
    {
        Add(options.Actors);
        Add(options.ConfigureAkka);
        Add(options.ConfigureHost);
    }

    /// <summary>The start-up functions, and those that they have captured.</summary>
    public HashSet<MethodBase> Methods { get; } = [];

    /// <summary>The classes of the captured objects. Such an object may stand for a database.</summary>
    public HashSet<Type> Classes { get; } = [];

    private void Add(object? value)
    {
        if (value is null or string or ValueType || !_seen.Add(value))
        {
            return;
        }

        if (value is Delegate functions)
        {
            foreach (var function in functions.GetInvocationList())
            {
                Methods.UnionWith(OriginalCode.Of(function.Method));
                Add(function.Target);
            }

            return;
        }

        var type = OriginalCode.Of(value.GetType());
        if (!type.IsDefined(typeof(CompilerGeneratedAttribute)) && !ApplicationCode.IsTest(type))
        {
            Classes.Add(type);
            return;
        }

        foreach (var field in FieldContents.FieldsOf(type))
        {
            Add(OriginalCode.ValueOf(field, value));
        }
    }
}
