import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import { brotliDecompressSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { readReleased, releases } from '../../../e2e/released/releases.fixture'
import { connect } from '../../adapters/prisma/connect'
import { openSnapshot } from '../../adapters/prisma/queries/snapshot'
import { hasMembers } from '../../adapters/prisma/schema/database-occupancy'
import { applyMigrations, readMigrations } from '../../adapters/prisma/schema/migrate'
import { addSettledRuns } from '../../adapters/prisma/settled-runs.fixture'
import { closeRestoreGap, openVault } from '../../adapters/vault'
import { loadSavedEnv } from '../start/saved-env'
import { startPostgres } from '../supervisor/postgres/start-postgres'
import { recordVariables } from '../supervisor/required-variables'
import { createFileAtomically } from './atomic-file'
import { ask, backUpTo, fingerprint, migrationsDir, original, plainDatabase, restoreFrom, scratch, seal } from './backup.fixture'
import { packEngine } from './pack-engine'
import { type Entry, readEncryptedArchive, writeEncryptedArchive } from './sealed-file'

const entriesOf = (file: string): Promise<Entry[]> => Readable.from(readEncryptedArchive(file, seal.passphrase)).toArray()

test('every row, sequence and rule comes back under a role without special rights, with keys from file and variable', async () => {
  const { at, url, file, env } = await original()
  await ask(
    url,
    String.raw`insert into chain (id, state, settings, created_ms, updated_ms) select n, repeat(E'é\t\n\\.\n😀', 200000), '1e40', 0, 0 from generate_series(1, 4) n`,
  )
  await ask(
    url,
    String.raw`insert into member (id, name, role, created_ms) values ('ada', 'Ada', 'editor', 0);
      insert into custom_brick values ('custom:one', 2, 'One', '{"z":"é\n\\","a":1}', 0, 'ada');
      insert into published_template values ('one-abcdef', '{"z":"\t"}', '{}', 0, 'ada'), ('two-abcdef', '{}', '{}', 0, null)`,
  )
  await ask(url, `select setval(oid, 41) from pg_class where relkind = 'S'`)
  const key = 'ab'.repeat(32)
  await backUpTo(file, { ...env, PHAT_SECRETS_KEY: key, PHAT_RELAYER_KEY: key })
  expect((await entriesOf(file)).filter(({ name }) => name.startsWith('tables/chain/')).length).toBeGreaterThan(1)
  const target = await plainDatabase()
  await restoreFrom(file, { PHAT_DIR: at('new'), DATABASE_URL: target.url })
  for (const one of [url, target.url]) await ask(one, 'update instance set backup_ms = null, restore = null')
  expect(await fingerprint(target.url)).toEqual(await fingerprint(url))
  expect(openVault(at('new')).keys).toMatchObject(openVault(at('old')).keys)
  const later = { PHAT_DIR: at('new'), PHAT_RELAYER_KEY: 'set' }
  loadSavedEnv(later)
  expect(later).toMatchObject({ PHAT_SECRETS_KEY: key, PHAT_RELAYER_KEY: 'set', DATABASE_URL: target.url })
  for (const name of ['file', 'new/keys.json', 'new/variables.json']) expect(statSync(at(name)).mode & 0o077, name).toBe(0)
})

test('a backup has neither what is written while it reads, nor the engines’ heartbeat', async () => {
  const { url } = await original()
  await ask(url, 'insert into engine_heartbeat values (1, 0)')
  const snapshot = await openSnapshot(url, migrationsDir)
  await ask(url, 'delete from instance')
  const filled = new Set<string>()
  for (const { name, text } of snapshot.tables()) for await (const _ of text) filled.add(name)
  await snapshot.close()
  expect(filled).toContain('instance')
  expect(filled).not.toContain('engine_heartbeat')
})

test('only the messages that simulated workers are still observing lose their observations', async () => {
  const { at, url, file, env } = await original()
  const client = await connect(url)
  const id = await addSettledRuns(client, { name: 'orders', count: 8, nowMs: Date.now() }).finally(() => client.end())
  // Run 2 is parked, 3 runs on nodes, 4 was signed before, 5 has an agreement, 6 is scheduled, 7 is manual, and 8 has ended.
  await ask(
    url,
    `insert into bundle values ('cid', '', 0);
      insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms)
        values ('${id}', 1, 'cid', '{}', 0), ('${id}', 2, 'cid', '{"act":{"terms":{"committee":{"operators":[]}}}}', 0);
      insert into workers.observation select id, 'w', '0x', '{}', 0 from run;
      update run set status = 'observing', ended_ms = null, wake_ms = 0 where number < 8;
      update run set released = true, wake_ms = null where number = 2;
      update run set version = 2 where number = 3;
      insert into workers.worker_bind select id, 'w', '0x', 0 from run where number = 4;
      update run set status = 'attesting' where number = 5;
      update run set trigger_key = 'cron:' || due_ms where number = 6;
      update run set trigger_key = 'act:2' where number = 7`,
  )
  await backUpTo(file, env)
  const target = await plainDatabase()
  await restoreFrom(file, { PHAT_DIR: at('new'), DATABASE_URL: target.url })
  const rows = await ask(
    target.url,
    `select last_seq, (select max(seq) from event where run_id = r.id) as events, id in (select run_id from observation) as received,
      id in (select run from workers.observation) as journal from run r order by number`,
  )
  const whole = { last_seq: 5, events: 5, received: true, journal: true }
  expect(rows).toEqual([{ last_seq: 1, events: 1, received: false, journal: false }, ...Array(7).fill(whole)])
})

test.each(releases)('the stopped installation of release $commit is backed up, restored and brought up to date', async ({ folder }) => {
  const at = scratch()
  execFileSync('tar', ['-xpf', '-', '-C', at('')], { input: brotliDecompressSync(readFileSync(`${folder}/installation.tar.br`)) })
  await backUpTo(at('file'), { PHAT_DIR: at('phat') })
  expect(['phat/instance.json', 'phat/postgres/data/postmaster.pid'].map(at).filter(existsSync)).toEqual([])
  const { url } = await plainDatabase()
  await restoreFrom(at('file'), { PHAT_DIR: at('new'), DATABASE_URL: url })
  const released = readReleased<Record<string, string>>(folder, 'migrations.json')
  const newer = (await readMigrations(migrationsDir)).map(({ name }) => name).filter((name) => !(name in released))
  expect(await applyMigrations(url, { migrationsDir })).toEqual(newer)
  expect(await ask(url, 'select id from run')).toHaveLength(readReleased<{ runs: number }>(folder, 'expected.json').runs)
  expect(readdirSync(at('new/chain'))).not.toEqual([])
})

test('a file that is cut, altered, newer or not opened changes nothing', async () => {
  const { at, file, env } = await original()
  await backUpTo(file, env)
  const refuses = (why: RegExp) => expect(restoreFrom(at('bad'), { PHAT_DIR: at('new') })).rejects.toThrow(why)
  await refuses(/There is no file/)
  await expect(restoreFrom(file, { PHAT_DIR: at('new') }, 'another one')).rejects.toMatchObject({ code: 'passphrase_wrong' })
  const entries = await entriesOf(file)
  // Several of age’s blocks, so that the damage comes after good ones.
  await writeEncryptedArchive(at('long'), seal, [...entries, { name: 'chain/state', bytes: randomBytes(300_000) }])
  const whole = readFileSync(at('long'))
  const firstBlocks = whole.indexOf('\n', whole.indexOf('\n--- ') + 1) + 17 + 2 * 65_552
  const cuts = [30, firstBlocks, 200_000, -1].map((end) => whole.subarray(0, end))
  for (const bad of [...cuts, whole.map((byte, place) => (place === 250_000 ? byte ^ 1 : byte)), Buffer.concat([whole, Buffer.of(0)])]) {
    writeFileSync(at('bad'), bad)
    await refuses(/truncated or was altered/)
  }
  writeFileSync(at('bad'), '')
  await refuses(/is not a backup/)
  for (const [from, to] of [
    ['00000000000000_init', '29990101000000_later'],
    ['phat.backup/1', 'phat.backup/2'],
  ] as const) {
    await writeEncryptedArchive(
      at('bad'),
      seal,
      entries.map(({ name, bytes }) => ({ name, bytes: Buffer.from(String(bytes).replace(from, to)) })),
    )
    await refuses(new RegExp(`newer version.*${to}`))
  }
  await writeEncryptedArchive(at('bad'), seal, [...entries, { name: '../beside', bytes: Buffer.of(1) }])
  await refuses(/does not know/)
  expect(readdirSync(at('')).sort()).toEqual(['bad', 'file', 'long', 'old'])
})

test('a folder or a database that holds something is left as it is', async () => {
  const { at, url, file, env } = await original()
  await backUpTo(file, env)
  const before = await fingerprint(url)
  await expect(restoreFrom(file, { PHAT_DIR: at('old') })).rejects.toThrow(/not empty: it holds keys.json/)
  await expect(restoreFrom(file, { PHAT_DIR: at('new'), DATABASE_URL: url })).rejects.toThrow(/already contains an installation/)
  expect(await fingerprint(url)).toEqual(before)
  expect(readdirSync(at('new'))).toEqual(['logs'])
})

test('a folder that was moved away keeps its database, also where root has that outside it', async () => {
  const { at, file, env } = await original()
  await backUpTo(file, env)
  mkdirSync(at('closed'), { mode: 0o700 })
  onTestFinished(() => {
    for (const record of ['home', 'moved', 'second'].map((name) => at(`closed/${name}/postgres/shelter`)).filter(existsSync))
      rmSync(readFileSync(record, 'utf8').trim(), { recursive: true, force: true })
  })
  const askIn = async (name: string, sql: string) => {
    const { url, stop } = await startPostgres({ dir: at(`closed/${name}/postgres`) })
    return ask(url, sql).finally(stop)
  }
  await askIn('home', 'create table kept as select 1 as n')
  renameSync(at('closed/home'), at('closed/moved'))
  await expect(askIn('home', 'select n from kept')).rejects.toThrow(/does not exist/)
  renameSync(at('closed/home'), at('closed/second'))
  await restoreFrom(file, { PHAT_DIR: at('closed/home') })
  expect(await askIn('moved', 'select n from kept')).toEqual([{ n: 1 }])
  expect(await askIn('home', 'select id from instance')).toHaveLength(1)
})

test('a restore that fails halfway leaves the database as it was and can be run again; other programs’ tables stay theirs', async () => {
  const { at, url, file, env } = await original()
  await ask(url, 'create table invoice as select 1 as n')
  await backUpTo(file, env)
  await writeEncryptedArchive(at('bad'), seal, [...(await entriesOf(file)), { name: 'tables/run/1', bytes: Buffer.from('half a row\n') }])
  const target = await plainDatabase()
  await ask(target.url, 'create table invoice as select 2 as n')
  const there = { PHAT_DIR: at('new'), DATABASE_URL: target.url }
  await expect(restoreFrom(at('bad'), there)).rejects.toThrow(/missing data/)
  expect(await ask(target.url, `select tablename from pg_tables where tableowner = current_user`)).toEqual([{ tablename: 'invoice' }])
  expect(existsSync(at('new/restoring'))).toBe(true)
  const { lines, manifest } = await restoreFrom(file, there)
  expect(lines.join()).toContain('left out: invoice')
  expect(await ask(target.url, 'select n from invoice')).toEqual([{ n: 2 }])
  // As a kill leaves it just after the commit.
  writeFileSync(at('new/restoring'), `${manifest.madeAt} ${target.url.split('@')[1]}`)
  await restoreFrom(file, there)
  expect(existsSync(at('new/restoring'))).toBe(false)
})

test('no backup is made that would lack a key, be of two installations, or take the place of another file', async () => {
  const { at, file, env } = await original()
  openVault(at('other'))
  await expect(backUpTo(file, { ...env, PHAT_DIR: at('other') })).rejects.toThrow(/keys in .* belong to phat-\w+, but the database/)
  await expect(backUpTo(at('other/keys.json'), env)).rejects.toThrow(/exists/)
  await expect(backUpTo(at('other/keys.json'), env, true)).rejects.toThrow(/is not a backup/)
  recordVariables(at('old'), { ...env, PHAT_SECRETS_KEY: 'ab' })
  await expect(backUpTo(file, env)).rejects.toThrow(/started with PHAT_SECRETS_KEY/)
  expect(readdirSync(at('')).sort()).toEqual(['old', 'other'])
})

test('no second database is started on a folder that another container may use', async () => {
  const at = scratch()
  openVault(at(''))
  mkdirSync(at('postgres'))
  writeFileSync(at('postgres/password'), 'hush')
  writeFileSync(at('instance.json'), JSON.stringify({ pid: 999_999_999 }))
  await expect(backUpTo(at('file'), { PHAT_DIR: at('') })).rejects.toThrow(/another container/)
  expect(readdirSync(at('postgres'))).toEqual(['password'])
})

test('a backup that fails halfway keeps the one before, and takes away what a killed one left', async () => {
  const at = scratch()
  const entry = { name: 'keys.json', bytes: randomBytes(200_000) }
  await writeEncryptedArchive(at('file'), seal, [entry])
  const before = readFileSync(at('file'))
  writeFileSync(at('file.phat-999999999.part'), 'half')
  function* failing() {
    yield entry
    throw new Error('The database went away.')
  }
  await expect(createFileAtomically(at('file'), true, (aside) => writeEncryptedArchive(aside, seal, failing()))).rejects.toThrow(
    'went away',
  )
  expect(readdirSync(at(''))).toEqual(['file'])
  expect(readFileSync(at('file')).equals(before)).toBe(true)
})

test('a column added by hand comes back, and a restore says which keys it wrote down and that members need the token', async () => {
  const { at, url, file, env } = await original()
  await ask(
    url,
    `alter table instance add "My note" serial; insert into member (id, name, role, created_ms) values ('a', 'Ann', 'admin', 0)`,
  )
  expect(await hasMembers(url)).toBe(true)
  await backUpTo(file, { ...env, PHAT_SECRETS_KEY: 'ab'.repeat(32) })
  const target = await plainDatabase()
  const { lines } = await restoreFrom(file, { PHAT_DIR: at('new'), DATABASE_URL: target.url })
  expect(await ask(target.url, 'select "My note" as note from instance')).toEqual([{ note: '1' }])
  expect(lines.join()).toMatch(/instance.My note.*variables.json now holds PHAT_SECRETS_KEY.*PHAT_ACCESS_TOKEN is not set/)
})

test('each restore adds the time from its backup to its first start', async () => {
  const { at, file, env } = await original()
  const copy = async (from: typeof env, name: string) => {
    const to = { PHAT_DIR: at(name), DATABASE_URL: (await plainDatabase()).url }
    await backUpTo(file, from, true)
    const fromMs = Date.parse((await restoreFrom(file, to)).manifest.madeAt)
    for (const startedAfterMs of [7, 9]) closeRestoreGap(at(name), fromMs + startedAfterMs)
    return { to, gap: { fromMs, toMs: fromMs + 7 } }
  }
  const first = await copy(env, 'first')
  const second = await copy(first.to, 'second')
  expect(openVault(at('second')).gaps).toMatchObject([first.gap, second.gap])
})

test('a pack takes the place of a pack, never of a backup', async () => {
  const { at, file, env } = await original()
  const pack = (to: string) => packEngine({ file: to, replace: true, env: { NODE_ENV: 'test', ...env }, seal: async () => seal })
  await backUpTo(file, env)
  await expect(pack(file)).rejects.toThrow(/is a backup/)
  await pack(at('pack'))
  expect((await pack(at('pack'))).join()).toContain('keys.json')
})
