using ActorLab.Core;

namespace ActorLab.Algorithms;

/// <summary>The premises that depend on a scenario's parameters, for properties that are declared without them.</summary>
internal static class Premises
{
    public static Seq<Property> AlsoAssuming(this Seq<Property> properties, params Seq<Premise> premises) =>
        [.. properties.Select(property => property with { Assumes = property.Assumes.AddRange(premises) })];

    /// <summary>For a premise that only the property of this name has.</summary>
    public static Seq<Property> AlsoAssuming(this Seq<Property> properties, string name, Premise premise) =>
        [.. properties.Select(property => property.Name == name ? property with { Assumes = property.Assumes.Add(premise) } : property)];

    /// <summary>For an algorithm that shares its properties with one of another fault model.</summary>
    public static Seq<Property> OnlyAssuming(this Seq<Property> properties, params Seq<Premise> premises) =>
        [.. properties.Select(property => property with { Assumes = premises })];

    /// <summary>A bound such as n > 3f.</summary>
    public static Premise EnoughNodes(int nodes, int factor, int faulty) => Premise.OfSetting(
        $"there are more than {factor} nodes for each one that may be faulty",
        nodes > factor * faulty,
        $"it needs {(factor * faulty) + 1} nodes to tolerate {faulty} faulty, and there are {nodes}");

    public static Premise FifoLinks(bool keepOrder) => new(
        "links keep the order of messages, and repeat none",
        (_, faults) => !keepOrder ? "the links may reorder messages, and it assumes that they do not"
            : faults.RepeatedMessages ? "a message was repeated, and it assumes that none is"
            : null);
}
