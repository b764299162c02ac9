namespace ActorLab.Seeded;

/// <summary>
/// Something that the machine does at a time, such as moving a packet. It runs no code of a program, so it is not a step.
/// </summary>
public interface IKernelEvent
{
    void Happen();
}
