using System.Reflection;

namespace ActorLab.BrowserPrograms;

/// <summary>Bogus draws its data from one static generator. Each run seeds that anew, or else the run would not repeat.</summary>
internal sealed class FakeData
{
    private const string Library = "Bogus";

    private readonly FieldInfo? _generator;

    /// <summary>To be called before any run: the library's first use takes random numbers, which a repeated run would not.</summary>
    public FakeData(Assembly[] program)
    {
        if (program.SelectMany(assembly => assembly.GetReferencedAssemblies()).Any(name => name.Name == Library))
        {
            _generator = Assembly.Load(Library).GetType($"{Library}.Randomizer")!.GetField("Seed");
            _ = _generator!.GetValue(null);
        }
    }

    public void Seed(long seed) => _generator?.SetValue(null, new Random(seed.GetHashCode()));
}
