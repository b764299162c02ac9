using Microsoft.AspNetCore.Builder;
using Microsoft.Data.Sqlite;

namespace WebNodes;

/// <summary>
/// Sets of numbers in a SQLite file on n1, to which the other nodes pass their requests. Each new number is billed by a service, and
/// reported to a log server. With the argument <c>forgetful</c> the database is in memory, and with <c>static</c> a static
/// field hides that.
/// </summary>
public sealed class Program
{
    private static readonly HttpClient Http = new() { Timeout = TimeSpan.FromSeconds(2) };
    private static readonly List<(string Key, long Number)> Remembered = [];

    private static void Main(string[] args)
    {
        var file = args is [_] ? "numbers;Mode=Memory;Cache=Shared" : Path.Combine(AppContext.BaseDirectory, "numbers.db");
        using var database = new SqliteConnection($"Data Source={file}");
        database.Open();
        new SqliteCommand("pragma locking_mode = exclusive", database).ExecuteNonQuery(); // a kill must free this lock
        Query($"create table {(args is [_] ? "" : "if not exists ")}numbers (key text, number integer)");
        if (args is ["static"] && File.Exists("started"))
        {
            Remembered.ForEach(row => Store(row.Key, row.Number));
        }
        else
        {
            Remembered.Clear();
        }

        File.WriteAllText("started", "");

        // Every kill meets an open transaction on a pooled connection.
        using var other = new SqliteConnection("Data Source=other.db");
        other.Open();
        using var transaction = other.BeginTransaction();

        // Every kill leaves a prefix in .NET's static table.
        using var health = new System.Net.HttpListener { Prefixes = { "http://*:8081/" } };
        health.Start();

        var app = WebApplication.CreateBuilder(["--Logging:LogLevel:Default=Warning"]).Build();
        app.MapPost("/{key}/{number}", async (string key, long number) =>
        {
            using var billed = await Http.PostAsync($"https://bills.example/{number}", null);
            using var stored = await Http.PutAsync($"http://n1:8080/stored/{key}/{number}", null);
            stored.EnsureSuccessStatusCode();
            _ = Report(number);
        });
        app.MapGet("/{key}", (string key) => Http.GetStringAsync($"http://n1:8080/stored/{key}"));
        app.MapPut("/stored/{key}/{number}", (string key, long number) =>
        {
            Remembered.AddRange(args is ["static"] ? [(key, number)] : []);
            Store(key, number);
        });
        app.MapGet("/stored/{key}", (string key) => Query("select distinct number from numbers where key = @key", key));
        app.MapGet("/errands/once", Errand.Once);
        app.MapGet("/errands/unwritable", () => typeof(Errand));
        app.Run();

        void Store(string key, long number) => Query($"insert into numbers values (@key, {number})", key);

        List<long> Query(string sql, string key = "")
        {
            lock (database)
            {
                using var command = new SqliteCommand(sql, database) { Parameters = { new SqliteParameter("@key", key) } };
                using var rows = command.ExecuteReader();
                return [.. rows.Cast<System.Data.IDataRecord>().Select(row => row.GetInt64(0))];
            }
        }
    }

    private static async Task Report(long number) => (await Http.PostAsync($"http://logs.example:5341/{number}", null)).Dispose();
}
