using ActorLab.Core;
using ActorLab.Exhibits;

namespace ActorLab.Lab;

/// <summary>The algorithms that ship with the lab. To the test kit, this type stands for the program <c>lab</c>.</summary>
public static class Classics
{
    /// <summary>In the order in which people read of them.</summary>
    public static Seq<Algorithm> All => ClassicList.All;
}
