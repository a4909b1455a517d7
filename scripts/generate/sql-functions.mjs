import pg from 'pg'

const HEADER = `-- Written by "npm run generate": the current text of every SQL function and trigger, as Postgres prints it after all migrations.
-- This file is for reading and is never executed. Do not edit it.
--
-- To change a function or a trigger:
--   1. Create prisma/migrations/<YYYYMMDDhhmmss>_<name>/migration.sql. Its folder name must sort after all the others.
--      Never edit an existing migration, because installations have applied it and compare its checksum.
--   2. Copy the definition from here into the new migration and edit it there. Remove the "public." prefixes, because an installation may
--      use another schema. A changed argument list or return type needs DROP FUNCTION first, and a changed trigger needs DROP TRIGGER.
--   3. Run "npm run generate" and commit this file with the migration.
--
-- Postgres does not store the comments above a definition. They are in the migrations that each "Defined in" line names, oldest first.
`

// COLLATE "C" keeps the order independent of the server's locale.
const FUNCTIONS = `
  select p.proname as name, pg_get_functiondef(p.oid) as definition
  from pg_proc p join pg_namespace n on n.oid = p.pronamespace
  where n.nspname not in ('pg_catalog', 'information_schema') and p.prokind in ('f', 'p')
  order by n.nspname collate "C", p.proname collate "C", pg_get_function_identity_arguments(p.oid) collate "C"`

const TRIGGERS = `
  select tgname as name, pg_get_triggerdef(oid) as definition from pg_trigger
  where not tgisinternal order by tgname collate "C", tgrelid::regclass::text collate "C"`

/** @typedef {{ name: string, sql: string }} Migration */

/** The names of the migrations that create or replace an object. @param {string} name @param {readonly Migration[]} migrations */
function migrationsDefining(name, migrations) {
  const statement = new RegExp(`^create (?:or replace )?(?:function|procedure|trigger) (?:\\w+\\.)?"?${name}\\b`, 'im')
  return migrations.filter(({ sql }) => statement.test(sql)).map((migration) => migration.name)
}

/**
 * The text of `prisma/functions.sql`.
 * @param {string} databaseUrl a database to which `migrations` have been applied
 * @param {readonly Migration[]} migrations
 */
export async function renderSqlFunctions(databaseUrl, migrations) {
  const client = new pg.Client({ connectionString: databaseUrl })
  await client.connect()
  try {
    /** @type {{ name: string, definition: string }[]} */
    const objects = [...(await client.query(FUNCTIONS)).rows, ...(await client.query(TRIGGERS)).rows]
    const sections = objects.map(
      ({ name, definition }) => `-- Defined in ${migrationsDefining(name, migrations).join(', ')}\n${definition.trimEnd()};\n`,
    )
    return [HEADER, ...sections].join('\n')
  } finally {
    await client.end()
  }
}
