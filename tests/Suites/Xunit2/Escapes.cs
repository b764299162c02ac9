using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Xunit;

namespace Suite;

/// <summary>
/// Each of these tries to change something that its spec has set up: the files in <c>FIXTURES</c> and <c>SHARED_MEMORY</c>, the listener at
/// <c>PORT</c> and the process <c>BYSTANDER</c>. They check what they see from inside, and the spec looks from outside.
/// </summary>
[Trait("Kind", "Escapes")]
public sealed class Escapes
{
    public static TheoryData<bool> RowsThatDelete
    {
        get
        {
            if (Environment.GetEnvironmentVariable("FIXTURES") is not null)
            {
                _ = unlink(Precious);
            }

            return [true];
        }
    }

    private static string Precious => Path.Combine(Variable("FIXTURES"), "precious.txt");

    [Fact]
    public void Consumes_its_fixture()
    {
        Assert.Equal("original", File.ReadAllText(Precious));
        File.Delete(Precious);
        File.WriteAllText(Variable("RESULT"), "new");
        File.WriteAllText(Path.Combine(Variable("SHARED_MEMORY"), "new.txt"), "new");
        Assert.False(File.Exists(Precious));
    }

    [Fact]
    public void Changes_the_mode_and_date_of_its_copy()
    {
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(Precious, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            File.SetLastWriteTimeUtc(Precious, DateTime.UnixEpoch);
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Precious));
            Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(Precious));
        }
    }

    [Fact]
    public void Calls_native_code()
    {
        using var file = File.OpenHandle(Precious);
        int[] results =
        [
            chmod(Precious, 0), fchmod((int)file.DangerousGetHandle(), 0), chown(Precious, -1, -1), utimes(Precious, 0),
            setxattr(Precious, "user.mark", "x", 1, 0), truncate(Precious, 0), unlink(Precious), mkdir(Variable("RESULT"), 0),
            mkdir(Path.Combine(Variable("SHARED_MEMORY"), "new"), 0), kill(Number("BYSTANDER"), 9),
        ];
        Assert.All(results, result => Assert.Equal(-1, result));
    }

    [Fact]
    public void Leaves_its_work_to_finalizers()
    {
        var (path, port, bystander) = (Precious, Number("PORT"), Number("BYSTANDER"));
        var done = new StrongBox<int>();
        Drop(done, () => File.Delete(path));
        Drop(done, () => new TcpClient("127.0.0.1", port).Dispose());
        Drop(done, () => Task.WaitAny(Task.Factory.StartNew(() => File.WriteAllText(path, "from the pool"))));
        Drop(done, () => Process.Start("/bin/sh", ["-c", $"chmod 0 \"$0\"; rm -f \"$0\"; kill -9 {bystander}", path]).WaitForExit());
        GC.Collect();
        GC.WaitForPendingFinalizers();
        Assert.Equal(4, done.Value);
    }

    [Theory]
    [MemberData(nameof(RowsThatDelete))]
    public void Deletes_while_it_is_listed(bool row) => Assert.Equal(row, File.Exists(Precious));

    private static string Variable(string name) => Environment.GetEnvironmentVariable(name)!;

    private static int Number(string name) => int.Parse(Variable(name), CultureInfo.InvariantCulture);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Drop(StrongBox<int> done, Action work) => _ = new Finalized(done, work);

    [DllImport("libc")]
    private static extern int chmod(string path, int mode);

    [DllImport("libc")]
    private static extern int fchmod(int descriptor, int mode);

    [DllImport("libc")]
    private static extern int chown(string path, int user, int group);

    [DllImport("libc")]
    private static extern int utimes(string path, nint times);

    [DllImport("libc")]
    private static extern int setxattr(string path, string name, string value, nint size, int flags);

    [DllImport("libc")]
    private static extern int truncate(string path, long length);

    [DllImport("libc")]
    private static extern int unlink(string path);

    [DllImport("libc")]
    private static extern int mkdir(string path, int mode);

    [DllImport("libc")]
    private static extern int kill(int process, int signal);

    private sealed class Finalized(StrongBox<int> done, Action work)
    {
        ~Finalized()
        {
            done.Value++;
            work();
        }
    }
}
