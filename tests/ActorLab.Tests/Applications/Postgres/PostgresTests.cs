using ActorLab.Console;
using Npgsql;

namespace ActorLab.Tests.Applications.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresTests(PostgresFixture postgres) : IClassFixture<PostgresFixture>
{
    [PostgresTheory]
    [InlineData("select current_database() || ' ' || sum(amount) from accounts", "my-shop 30")]
    [InlineData("set statement_timeout = 200; select pg_sleep(20)", "57014")]
    [InlineData(nameof(SqlPrograms.Deadlock), "40P01")]
    [InlineData(nameof(SqlPrograms.WriteSkew), "40001")]
    [InlineData(nameof(SqlPrograms.LockTimeout), "55P03")]
    [InlineData(nameof(SqlPrograms.Notify), "hello")]
    [InlineData(nameof(SqlPrograms.Copy), "2000000")]
    [InlineData(nameof(SqlPrograms.DropInUse), "0")]
    [InlineData(nameof(SqlPrograms.LostAnswer), "10 broken 11")]
    [InlineData(nameof(SqlPrograms.BrokenTransaction), "broken 10")]
    [InlineData(nameof(SqlPrograms.Restart), "57P01 57P03 10")]
    public async Task A_client_sees_the_same_in_lock_step_as_in_real_time(string program, string expected)
    {
        Assert.Equal(expected, await postgres.RunReally(program));
        Assert.Equal(expected, await Observed(program));
    }

    [PostgresTheory]
    [InlineData(nameof(SqlPrograms.Times), "@7 cancelled@30 @13 2030-01-01 00:00:50+00")]
    [InlineData(nameof(SqlPrograms.Delays), "@2 @5 @9")]
    public async Task Waits_take_virtual_time(string program, string expected) => Assert.Equal(expected, await Observed(program));

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task The_seed_decides_the_order_of_woken_backends_and_all_that_they_draw()
    {
        await Observed(nameof(SqlPrograms.Race)); // static constructors run only the first time
        var orders = new HashSet<string>();
        for (var seed = 1; seed <= 4; seed++)
        {
            var run = await postgres.Simulate(nameof(SqlPrograms.Race), seed);
            Assert.Equal(run, await postgres.Simulate(nameof(SqlPrograms.Race), seed));
            Assert.Matches("^[1-4]{4}$", run.Printed);
            orders.Add(run.Printed);
        }

        Assert.True(orders.Count > 1);
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task A_SQL_file_makes_the_same_times_and_random_values_in_another_lab()
    {
        const string made = "select string_agg(made, ' ') from accounts";
        var other = new PostgresFixture();
        try
        {
            await other.InitializeAsync();
            Assert.StartsWith("2030-01-01", await Observed(made), StringComparison.Ordinal);
            Assert.Equal(await Observed(made), await other.RunReally(made));
        }
        finally
        {
            await other.DisposeAsync();
        }
    }

    [PostgresFact]
    public async Task A_story_has_the_writes_whom_they_waited_for_and_no_repeated_read() => Assert.Matches(
        @"^T1 of lab: update .* -> 1 row \| T1 of lab: commit \| T2 of lab: update accounts set amount = 42 where id = 1 -> 1 row, "
        + @"after waiting [12],\d+ ms for T1 of lab \| T3 of lab: select amount from accounts where id = 1 -> \(42\)$",
        await Observed(nameof(SqlPrograms.Story)));

    [PostgresTheory]
    [InlineData("select repeat('x', 1000000) from generate_series(1, 1000)", "of lab returns more than 64 MB")]
    [InlineData("set role postgres; set temp_file_limit = 0; select from generate_series(1, 1000000)", "has run out of room")]
    [InlineData(nameof(SqlPrograms.UnknownMessage), "lab sends the database a message of type 0x3F")]
    [InlineData(nameof(SqlPrograms.KilledServer), "PostgreSQL has died")]
    [InlineData(nameof(SqlPrograms.KilledBackend), "PostgreSQL has died")]
    [Trait("Tier", "Weekly")]
    public async Task What_cannot_be_simulated_ends_only_its_own_run(string program, string sentence)
    {
        Assert.Contains(sentence, (await postgres.Simulate(program)).Trouble, StringComparison.Ordinal);
        Assert.Equal("2", await Observed("select count(*) from accounts"));
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public Task So_does_a_statement_that_never_ends() =>
        What_cannot_be_simulated_ends_only_its_own_run("do 'begin loop end loop; end'", "end loop; end'\" of lab has computed for 20 s");

    [PostgresFact]
    public async Task Whatever_an_extension_draws_repeats()
    {
        const string draws = """
            create extension pgcrypto; create extension "uuid-ossp"; create extension tablefunc; create extension tsm_system_rows;
            create table many as select generate_series(1, 5000) as n;
            select concat_ws(' ', uuid_generate_v1(), uuid_generate_v1(), uuid_generate_v1mc(), uuid_generate_v4(), uuid_generate_v4(),
                gen_random_bytes(8), md5(crypt('a', gen_salt('bf', 4))), md5(pgp_sym_encrypt('a', 'b')), (select normal_rand(1, 0, 1)),
                (select md5(array_agg(n)::text) from many tablesample bernoulli (5)),
                (select md5(array_agg(n)::text) from many tablesample system_rows (9)))
            """;
        var first = await Observed(draws);
        Assert.Matches(@"^(\S{14}1\S{21} ){3}(\S{14}4\S{21} ){2}", first);
        Assert.Equal(11, first.Split(' ').Distinct().Count());
        Assert.Equal(first, await Observed(draws));
        Assert.Empty(first.Split(' ')[..^1].Intersect((await postgres.Simulate(draws, seed: 2)).Printed.Split(' ')));
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task A_new_user_can_do_what_applications_do_but_policies_apply_to_it()
    {
        const string expected = "Me 1 0 1 done";
        Assert.Equal(expected, await Observed(nameof(SqlPrograms.Rights)));
        Assert.Equal(expected, await postgres.RunReally(nameof(SqlPrograms.Rights), ";Username=Me"));
        Assert.Equal("2", await postgres.RunReally("select count(*) from notes"));
    }

    [PostgresFact]
    public async Task A_story_has_no_text_of_a_statement_that_names_a_secret()
    {
        var story = await Observed(nameof(SqlPrograms.Passwords));
        Assert.Matches(@"insert into users .*'\*\*\*'.*set password = '\*\*\*' where id = 1.*\(1, '\*\*\*'\)", story);
        Assert.DoesNotContain("PLANTED", story, StringComparison.Ordinal);
    }

    [PostgresFact]
    public async Task A_client_may_begin_with_TLS() => Assert.Equal("10", await Observed(nameof(SqlPrograms.DirectTls)));

    [PostgresFact]
    public async Task On_loopback_the_bridge_wants_its_password() => Assert.Equal(
        "28P01", (await Assert.ThrowsAsync<PostgresException>(() => postgres.RunReally("select 1", ";Password=guess"))).SqlState);

    [PostgresFact]
    public async Task A_mistake_in_a_SQL_file_is_told_with_its_line() => Assert.EndsWith(
        "cannot be loaded: line 2: syntax error at or near \"tabel\".",
        (await Assert.ThrowsAsync<BadInput>(() => PostgresFixture.TemplateOf("select 1;\ncreate tabel t ();"))).Message,
        StringComparison.Ordinal);

    [PostgresTheory]
    [InlineData("")]
    [InlineData("\\connect postgres\n")]
    [Trait("Tier", "Weekly")]
    public async Task The_first_database_has_the_tables_of_a_SQL_file_too(string start)
    {
        using var template = await PostgresFixture.TemplateOf($"{start}create table t as select 7;");
        using var database = new ActorLab.Applications.ProcessDatabase(template);
        var connection = ActorLab.Agent.PostgresAddress.ConnectionTo(database.AddressFor("n1"), "postgres");
        Assert.Equal("7", await new SqlPrograms(connection, _ => { }).Run("table t"));
    }

    private async Task<string> Observed(string program)
    {
        var run = await postgres.Simulate(program);
        return run.Trouble ?? run.Printed;
    }
}
