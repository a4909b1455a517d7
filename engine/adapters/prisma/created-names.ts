/** Something that a migration makes. Without `schema` it goes where the role makes things, as a rule `public`. */
export interface CreatedName {
  kind: string
  schema: string | null
  name: string
}

const CREATED =
  /^create (?:or replace |unique |unlogged )?(schema|table|index|view|sequence|type|function) (?:if not exists )?(?:"?(\w+)"?\.)?"?(\w+)/gim

/** What migrations make, by their statements that begin a line. */
export const createdNames = (migrations: readonly { sql: string }[]): CreatedName[] =>
  migrations.flatMap(({ sql }) =>
    [...sql.matchAll(CREATED)].map(([, kind = '', schema = null, name = '']) => ({ kind: kind.toLowerCase(), schema, name })),
  )
