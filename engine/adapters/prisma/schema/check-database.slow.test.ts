import { expect, onTestFinished, test } from 'vitest'
import { ask, migrationsDir, plainDatabase } from '../../../host/backup/backup.fixture'
import { createTestDatabase, testDatabaseServer } from '../test-database'
import { applyMigrations, readMigrations } from './migrate'
import { createdNames } from './migration-objects'
import { checkWorkersRole } from './workers-role'

const migrate = (url: string) => applyMigrations(url, { migrationsDir })
const refusalOf = (work: Promise<unknown>) =>
  work.then(
    () => 'It was not refused.',
    (error: Error) => error.message,
  )
const statementsIn = (message: string) => message.match(/^ {2}.*;$/gm)?.join('') ?? ''
const tablesIn = (url: string) => ask(url, `select tablename as name from pg_tables where schemaname in ('public', 'workers')`)

test.each([
  ['create schema workers', 'schema workers.'],
  ['create table notice (n int); create view account as select 1', 'table account, table notice.'],
  [`create type state as enum ('on')`, 'table state.'],
  ['create function clock_ms() returns int return 1', 'function clock_ms.'],
  [`create table _prisma_migrations as select '1_shop' as migration_name, null as rolled_back_at`, 'another program: 1_shop.'],
])('after “%s” it says what is in the way, and changes nothing', async (sql, named) => {
  const { url } = await plainDatabase()
  await ask(url, sql)
  const before = await tablesIn(url)
  const said = await refusalOf(migrate(url))
  expect(said).toContain(named)
  expect(said).toContain('its own database')
  expect(await tablesIn(url)).toEqual(before)
})

test('a role without rights is told the statements that mend that', async () => {
  const { url, adminUrl, name } = await plainDatabase({ isOwned: false })
  await ask(adminUrl, `revoke connect on database ${name} from public`)
  for (const lack of [/may not connect/, /may not create tables in the schema public, nor the schema workers/]) {
    const said = await refusalOf(migrate(url))
    expect(said).toMatch(lack)
    expect(await tablesIn(adminUrl)).toEqual([])
    await ask(adminUrl, statementsIn(said))
  }
  expect(await migrate(url)).not.toEqual([])
})

test('a database that is missing or read-only, and an address that is wrong, are named without the password', async () => {
  const { url, name } = await plainDatabase()
  await ask(testDatabaseServer(), `drop database ${name}`)
  await ask(testDatabaseServer(), statementsIn(await refusalOf(migrate(url))))
  await ask(url, `alter database ${name} set default_transaction_read_only = on`)
  const said = await Promise.all([url, url.replace('hush-', 'hush'), url.replace('hush-', 'hush#')].map((one) => refusalOf(migrate(one))))
  expect(said).toEqual(
    [/is read-only/, /password authentication failed/, /is not a valid database URL/].map((words) => expect.stringMatching(words)),
  )
  expect(said.join()).not.toContain('hush')
})

test('tables of another role are named, and so are those that the workers’ role lacks', async () => {
  const { url, adminUrl } = await plainDatabase()
  await migrate(adminUrl)
  expect(await refusalOf(migrate(url))).toMatch(/may not use tables of phat/)
  const said = await refusalOf(checkWorkersRole(url))
  expect(said).toContain('workers.worker_bind')
  await ask(adminUrl, statementsIn(said))
  await checkWorkersRole(url)
  await ask(adminUrl, 'create table workers.newer ()')
  expect(await refusalOf(checkWorkersRole(url, url))).toContain('add to workers.newer')
  await checkWorkersRole(url, adminUrl)
  await expect(ask(url, 'delete from workers.newer')).rejects.toThrow(/permission denied/)
})

test('every table is known by the text of its migration', async () => {
  const { url, drop } = await createTestDatabase()
  onTestFinished(drop)
  const known = createdNames(await readMigrations(migrationsDir)).map(({ name }) => name)
  expect((await tablesIn(url)).filter(({ name }) => !known.includes(name))).toEqual([{ name: '_prisma_migrations' }])
})
