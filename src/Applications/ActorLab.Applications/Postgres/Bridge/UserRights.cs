namespace ActorLab.Applications;

/// <summary>
/// The SQL that sets up a user whom nobody has created. The lab cannot know that user's real rights, so it gives all that an
/// application may need, but nothing that gets past row-level security.
/// </summary>
internal static class UserRights
{
    /// <summary>Its members may take any role with <c>SET ROLE</c>, but inherit nothing from it.</summary>
    private const string Group = "actorlab_users";

    private const string IsInGroup = $"exists (select from pg_auth_members where member = pg_roles.oid and roleid = to_regrole('{Group}'))";

    /// <summary>Two nodes may name new users at once.</summary>
    private const string OneAtATime = $"perform pg_advisory_xact_lock(hashtext('{Group}'), 0);";

    /// <summary>As a member of the first role, the user owns what a SQL file has made. Being a superuser is never inherited.</summary>
    public static string Create(string user) => About(user, $"""
        {OneAtATime}
        if exists (select from pg_roles where rolname = who) then return; end if;
        if to_regrole('{Group}') is null then create role {Group} noinherit; end if;
        for other in select rolname from pg_roles where rolname !~ '^pg_' and rolname <> '{Group}' and not {IsInGroup} loop
            execute format('grant %I to {Group}', other);
        end loop;
        execute format('create role %I login createdb createrole in role {Group}, {PrivatePostgres.Admin}', who);
        for other in select rolname from pg_roles where rolname ~ '^pg_' and rolname <> 'pg_database_owner' loop
            execute format('grant %I to %I', other, who);
        end loop;
        if current_setting('server_version_num')::int >= 150000 then
            execute format('grant set on parameter session_replication_role to %I', who);
        end if;
        """);

    /// <summary>
    /// For each database that the user opens. An owner is exempt from a table's policies unless they are forced. Forcing them changes
    /// nothing for a superuser, so it is done for the first role's tables.
    /// </summary>
    public static string Admit(string user) => About(user, $"""
        if not exists (select from pg_roles where rolname = who and {IsInGroup}) then return; end if;
        {OneAtATime}
        for other in select oid::regclass::text from pg_class
            where relrowsecurity and not relforcerowsecurity and pg_get_userbyid(relowner) = '{PrivatePostgres.Admin}' loop
            execute format('alter table %s force row level security', other);
        end loop;
        if not has_database_privilege(who, current_database(), 'create') then
            execute format('grant all on database %I to %I', current_database(), who);
        end if;
        for other in select nspname from pg_namespace where nspname !~ '^pg_' and not has_schema_privilege(who, oid, 'create') loop
            execute format('grant all on schema %I to %I', other, who);
        end loop;
        """);

    private static string About(string user, string statements) =>
        $"do {Literal($"declare who name := {Literal(user)}; other text; begin {statements} end")}";

    private static string Literal(string text) => $"E'{text.Replace(@"\", @"\\").Replace("'", "''")}'";
}
