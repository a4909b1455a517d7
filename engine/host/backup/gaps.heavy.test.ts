import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { keyIdOf, signerOf } from '../../adapters/vault'
import { EXIT } from '../../cli/command'
import { recordEngineVariables, recordVariables } from '../supervisor/required-variables'
import { ask, backUpTo, migrationsDir, original, seal } from './backup.fixture'
import { inspectBackup } from './inspect'

const [key, older] = ['ab'.repeat(32), 'cd'.repeat(32)]

const check = (file: string) =>
  spawnSync(process.execPath, [path.resolve(import.meta.dirname, '../../../phat.mjs'), 'restore', file, '--check'], {
    env: { ...process.env, PHAT_PASSPHRASE: seal.passphrase },
    encoding: 'utf8',
  })

test.each([
  [
    'PHAT_SECRETS_KEY',
    'the key that decrypts the secret API',
    `secret (owner, name, sealed, key_id, hosts, created_ms, updated_ms) values ('0x', 'API', '', '${keyIdOf(Buffer.from(key, 'hex'))}', '[]', 0, 0)`,
  ],
  [
    'PHAT_RELAYER_KEY',
    'the key of the relayer',
    `account (chain, address, next_nonce, genesis) values ('eip155:1', '${signerOf(`0x${key}`).address}', 0, '0x')`,
  ],
])('with %s old or missing a backup is made only on demand, and is not called whole', async (name, lack, row) => {
  const { url, file, env } = await original()
  await ask(url, `insert into ${row}`)
  await backUpTo(file, { ...env, [name]: key })
  for (const given of ['', older]) await expect(backUpTo(file, { ...env, [name]: given }, true)).rejects.toThrow(lack)
  expect(check(file).status).toBe(0)
  recordEngineVariables(env.PHAT_DIR, { [name]: key })
  recordVariables(env.PHAT_DIR, {})
  await expect(backUpTo(file, env, true)).rejects.toThrow(`started with ${name}`)
  await backUpTo(file, env, true, true)
  expect(check(file)).toMatchObject({ status: EXIT.refused, stdout: expect.stringContaining(lack) })
})

test('a backup has the settings of the last start, whatever the shell has, and no key is written to the data folder', async () => {
  const { at, file, env } = await original()
  const variables = async () => (await inspectBackup(file, seal.passphrase, migrationsDir)).manifest.variables
  const shell = { ...env, PHAT_SECRETS_KEY: key, PHAT_KEEP_DETAILS: '9 runs' }
  expect((await backUpTo(file, shell)).join()).toContain('were taken from this shell')
  expect(await variables()).toEqual({ PHAT_SECRETS_KEY: key, PHAT_KEEP_DETAILS: '9 runs' })

  recordVariables(env.PHAT_DIR, { PHAT_SECRETS_KEY: key, PHAT_OWNER_RUNS: '5', PHAT_ALLOW_HOSTS: '127.0.0.1:1' })
  recordEngineVariables(env.PHAT_DIR, { PHAT_SECRETS_KEY: key, PHAT_ALLOW_HOSTS: '127.0.0.1:5001' })
  expect((await backUpTo(file, shell, true)).join()).toContain('PHAT_KEEP_DETAILS was ignored')
  expect(await variables()).toEqual({ PHAT_SECRETS_KEY: key, PHAT_OWNER_RUNS: '5', PHAT_ALLOW_HOSTS: '127.0.0.1:5001' })
  expect(readFileSync(at('old/started-with.json'), 'utf8')).not.toContain(key)
})

test('a backup on an engine’s machine says that it lacks the local chain', async () => {
  const { at, file, env } = await original()
  writeFileSync(at('old/contracts.json'), '{"local":true}')
  expect((await backUpTo(file, { ...env, CHAIN_RPC_URL: 'http://127.0.0.1:8545' })).join()).toMatch(/it lacks +the local chain/)
  expect(check(file)).toMatchObject({ status: EXIT.refused, stderr: expect.stringContaining('does not contain the whole installation') })
})

test('while the local chain is ahead of its files, or does not say how far it is, the earlier backup stays', async () => {
  const { at, file, env } = await original()
  await backUpTo(file, env)
  const before = readFileSync(file)
  let reply = '{"error":{"message":"down"}}'
  const node = await startLoopback((_, response) => response.end(reply))
  const holder = spawn(process.execPath, ['-e', 'process.stdin.resume()', 'phat', 'start'])
  onTestFinished(async () => {
    vi.useRealTimers()
    holder.kill()
    await node.close()
  })
  mkdirSync(at('old/chain'))
  writeFileSync(at('old/chain/state'), Buffer.concat([Buffer.from('{"number":5}\n'), gzipSync('{}')]))
  writeFileSync(at('old/instance.json'), JSON.stringify({ pid: holder.pid }))
  writeFileSync(at('old/ports.json'), JSON.stringify({ chain: Number(new URL(node.origin).port) }))
  await expect(backUpTo(file, env, true)).rejects.toThrow(/did not respond/)
  reply = '{"result":"0x7"}'
  // It would wait half a minute for them.
  vi.useFakeTimers({ toFake: ['Date'] })
  const hurry = setInterval(() => vi.setSystemTime(Date.now() + 10_000), 50)
  await expect(backUpTo(file, env, true).finally(() => clearInterval(hurry))).rejects.toThrow(/last 2 blocks/)
  expect(readFileSync(file).equals(before)).toBe(true)
})
