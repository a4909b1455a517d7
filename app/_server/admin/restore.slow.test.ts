import { symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '@/engine/adapters/prisma/client'
import { withQuery } from '@/engine/adapters/prisma/safeguards/query'
import { markRestored } from '@/engine/adapters/prisma/safeguards/restore-review'
import { ask, backUpTo, migrationsDir, original, plainDatabase, seal } from '@/engine/host/backup/backup.fixture'
import { restore } from '@/engine/host/backup/restore'
import { confirmFromShell } from '@/engine/host/backup/review'
import { checkAccessToken } from '@/engine/host/supervisor/services'
import { insertTeam } from '../access/stored-team.fixture'
import { database } from '../database'
import { findPage } from '../status/find-page'
import { member, proofBy, root, serveTeam, signInAsOwner, Visitor } from '../team/team.fixture'
import { testKey } from '../testing/installed.fixture'

test('a restore lists what it revives, and keeps the later pauses and revocations of the data that it replaces', async () => {
  const { at, url, file, env } = await original()
  const db = openDatabase(url, 1)
  await insertTeam(db).finally(() => db.$disconnect())
  await ask(
    url,
    `update deployment set status = 'running';
    insert into pass (id, kind, hash, name, member_id, created_ms) select n, 'token', n, n, 'admin', 0 from unnest('{Kept,Leaked}'::text[]) n;
    insert into operator (address, name, source, created_ms) values ('0x1', 'Alpine', 'added', 0), ('0x2', 'Baltic', 'pool', 0);
    insert into status_page values ('d-open', 'slug', null, 0); insert into auto_publish values ('d-open', '0x')`,
  )
  await backUpTo(file, env)
  await ask(
    url,
    `update deployment set status = 'paused' where id = 'd-open'; update pass set ended_ms = 1 where id = 'Leaked';
    delete from member where id = 'former'; update member set role = 'viewer' where id = 'editor';
    update operator set banned_ms = 1 where name = 'Baltic'; delete from status_page; delete from auto_publish`,
  )
  async function restoreAs(name: string, options: object) {
    const { url: DATABASE_URL } = await plainDatabase()
    const request = { file, env: { PHAT_DIR: at(name), DATABASE_URL }, migrationsDir, passphrase: async () => seal.passphrase }
    const { lines, manifest } = await restore({ ...request, ...options })
    return { text: lines.join('\n'), manifest, url: DATABASE_URL }
  }
  const [plain, kept] = [await restoreAs('plain', {}), await restoreAs('kept', { hold: true, replaces: url })]
  expect(await ask(url, 'select backup_ms::float from instance')).toEqual([{ backup_ms: Date.parse(plain.manifest.madeAt) }])
  for (const revived of ['d-open', 'Leaked', 'former', 'editor (editor)', 'Baltic', 'Public status pages', 'Public archiving']) {
    expect(plain.text).toContain(revived)
    expect(kept.text).not.toContain(revived)
  }
  expect(kept.text).toMatch(/d-locked.*Kept \(admin\).*Alpine.*ON HOLD/s)
  expect(await withQuery(kept.url, confirmFromShell)).toContain('The restore is confirmed.')
  expect(await withQuery(kept.url, confirmFromShell)).toEqual(['No restore waits for a confirmation.'])

  await ask(url, 'update deployment set updated_ms = 9e12')
  await backUpTo(file, env, true)
  await ask(plain.url, `delete from member where id = 'editor'`)
  expect((await restoreAs('stale', { replaces: plain.url })).text).toMatch(/older than the backup.*editor \(viewer\)/s)
})

test('a copy on hold starts no engine and accepts no old credential until it is confirmed, and old sessions stay ended', async () => {
  const team = await serveTeam({ isRunning: false })
  onTestFinished(team.close)
  const [ada, key, slug] = [await member('Ada', 'admin'), await testKey('//Ada'), 'ab'.repeat(16)]
  const script = new Visitor((await ada.does('makeToken', { body: { name: 'CI' } })).secret)
  await signInAsOwner(script, team, key)
  await database().statusPage.create({ data: { deploymentId: '0x01', slug, createdMs: 0 } })
  await withQuery(team.settings.databaseUrl, (query) => markRestored(query, { backupMs: 0, restoredMs: Date.now(), state: 'held' }))
  await team.engine.start()

  expect(await root.does('getHealth')).toMatchObject({ state: 'degraded', restore: { problem: expect.stringContaining('on hold') } })
  expect([(await team.engine.health()).engines, await findPage(slug)]).toEqual([0, null])
  expect(await script.tries('confirmRestore')).toBe('restore_unconfirmed')
  expect(await new Visitor().tries('signInByWallet', await proofBy(key))).toBe('restore_unconfirmed')
  expect((await root.does('getSafeguards')).restore.review).toMatchObject([{ names: ['Ada (admin)'] }, { names: ['CI (Ada)'] }])
  const { monitor } = await root.does('saveMonitor', { body: { url: `${team.source.origin}/hush` } })
  expect(monitor).toMatchObject({ pingedMs: null, error: expect.stringContaining('not confirmed') })

  expect(await root.does('confirmRestore')).toMatchObject({ restore: null })
  await expect.poll(async () => (await team.engine.health()).engines, { timeout: 60_000 }).toBe(1)
  expect(await script.does('getHealth')).not.toHaveProperty('restore')
  expect(await findPage(slug)).not.toBeNull()
  expect([await ada.tries('listRuns'), await script.tries('listSecrets')]).toEqual(['token_wrong', 'owner_session_missing'])
  expect(JSON.stringify(await root.does('listAudit'))).not.toContain('hush')
})

test('an installation with members starts only with an access token, which a clone may have in a .env file', async () => {
  const { at, url } = await original()
  const start = (env = {}) => checkAccessToken(url, { root: at(''), dev: false }, env)
  await start()
  await ask(url, `insert into member (id, name, role, created_ms) values ('a', 'Ann', 'admin', 0)`)
  await start({ PHAT_ACCESS_TOKEN: 'a'.repeat(16) })
  writeFileSync(at('.env'), `PHAT_ACCESS_TOKEN=${'a'.repeat(16)}`)
  await expect(start()).rejects.toThrow('PHAT_ACCESS_TOKEN is not set')
  // Only a clone has the script that reads the file.
  symlinkSync(path.resolve(import.meta.dirname, '../../../scripts'), at('scripts'))
  await start()
  await expect(start({ PHAT_ACCESS_TOKEN: '' })).rejects.toThrow('PHAT_ACCESS_TOKEN is not set')
})
