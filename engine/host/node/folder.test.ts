import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findJournalDir, initFolder, openFolder } from './folder'
import { scratchDir, thrownBy } from './folder.fixture'
import { findHolder, lockFolder } from './lock'
import { readPolicy } from './policy'
import { listSecrets, putSecret, readSecrets, removeSecret } from './secrets'
import { readSettings, saveSettings, withFlags } from './settings'

const OWNER = `0x${'ab'.repeat(20)}` as const
const URL_WITH_KEY = 'https://rpc.example.com/v2/k3y-0123456789?a=b'
const modeOf = (file: string) => statSync(file).mode & 0o777

test('a new node has a private key that is marked as unused, and admits nobody', () => {
  const { paths, signer } = initFolder(scratchDir())
  expect(openFolder(paths.dir).signer.address).toBe(signer.address)
  expect([modeOf(paths.key), existsSync(paths.unusedKey), readPolicy(paths.policy).owners]).toEqual([0o600, true, []])
})

test('a journal that was moved out of its temporary folder is no longer looked for there', () => {
  const folder = initFolder(scratchDir())
  const { postgres } = folder.paths
  mkdirSync(postgres)
  writeFileSync(`${postgres}/shelter`, '/var/tmp/phat-0123\n')
  expect(findJournalDir(folder)).toBe('/var/tmp/phat-0123')
  mkdirSync(`${postgres}/data`)
  expect(findJournalDir(folder)).toBe(postgres)
})

test('init never replaces a key, and other commands say where they looked for one', () => {
  const { paths, privateKey } = initFolder(scratchDir())
  expect(thrownBy(() => initFolder(paths.dir))).toMatchObject({ code: 'node_exists' })
  expect(openFolder(paths.dir).privateKey).toBe(privateKey)
  expect(thrownBy(() => openFolder(scratchDir()))).toMatchObject({ code: 'node_missing' })
})

test('a kept key is accepted as people copy it, and counts as used', () => {
  const { privateKey, signer } = initFolder(scratchDir())
  const again = initFolder(scratchDir(), ` ${privateKey.slice(2).toUpperCase()}\r\n`)
  expect([again.signer.address, existsSync(again.paths.unusedKey)]).toEqual([signer.address, false])
})

test.each(['', OWNER, `0x${'00'.repeat(32)}`, `0x${'ff'.repeat(32)}`])('“%s” is not a key, and creates no folder', (text) => {
  const dir = scratchDir()
  expect(thrownBy(() => initFolder(dir, text))).toMatchObject({ code: 'node_key_invalid' })
  expect(existsSync(dir)).toBe(false)
})

test('the lock has one holder until it is released', () => {
  const folder = initFolder(scratchDir())
  const lock = lockFolder(folder, 'start')
  expect(thrownBy(() => lockFolder(folder, 'tell'))).toMatchObject({ code: 'node_running' })
  lock.release()
  expect(findHolder(folder)).toBeUndefined()
})

test.each(['', JSON.stringify({ pid: process.ppid, birth: 'another boot', command: 'start' })])(
  'the stale lock “%s” is taken over',
  (text) => {
    const folder = initFolder(scratchDir())
    writeFileSync(folder.paths.lock, text)
    lockFolder(folder, 'start')
    expect(findHolder(folder)?.pid).toBe(process.pid)
  },
)

test('flags are remembered in a private file, and change only the chains that they name', () => {
  const folder = initFolder(scratchDir())
  const rpc = [
    `eip155:1=${URL_WITH_KEY}`,
    '1=https://b.example.com',
    'eip155:10=https://c.example.com',
    'eip155:8453=https://d.example.com',
  ]
  saveSettings(folder, withFlags(readSettings(folder), { at: 'https://oracle.example.com/phat/', rpc }))
  expect(modeOf(folder.paths.settings)).toBe(0o600)
  expect(withFlags(readSettings(folder), { rpc: ['eip155:10=https://e.example.com', 'eip155:8453='] })).toEqual({
    at: 'https://oracle.example.com/phat',
    rpc: { 'eip155:1': [URL_WITH_KEY, 'https://b.example.com'], 'eip155:10': ['https://e.example.com'] },
  })
})

test('a Substrate chain is named by its id or by its genesis hash, and its id is remembered', () => {
  const folder = initFolder(scratchDir())
  const id = `polkadot:${'ab'.repeat(16)}`
  const rpc = [`${id}=${URL_WITH_KEY}?a=b`, `polkadot:0x${'AB'.repeat(32)}=https://b.example.com`]
  saveSettings(folder, withFlags(readSettings(folder), { rpc }))
  expect(readSettings(folder).rpc).toEqual({ [id]: [`${URL_WITH_KEY}?a=b`, 'https://b.example.com'] })
  expect(withFlags(readSettings(folder), { rpc: [`${id}=`] }).rpc).toEqual({})
  for (const flag of [`polkadot=${URL_WITH_KEY}`, `${id}ab=${URL_WITH_KEY}`, `${id}=wss://b.example.com`])
    expect(thrownBy(() => withFlags({ rpc: {} }, { rpc: [flag] }))).toMatchObject({ remedy: expect.stringContaining('genesis hash') })
})

test('a mistake in an RPC flag or in the settings file is reported without the URL', () => {
  const folder = initFolder(scratchDir())
  writeFileSync(folder.paths.settings, `{"rpc": {"eip155:1": [${URL_WITH_KEY}]}}`)
  const flags = [URL_WITH_KEY, `eip155:1=${URL_WITH_KEY.replace('https', 'wss')}`]
  const faults = [thrownBy(() => readSettings(folder)), ...flags.map((flag) => thrownBy(() => withFlags({ rpc: {} }, { rpc: [flag] })))]
  expect(faults).toMatchObject(Array(3).fill({ code: 'settings_invalid' }))
  expect(JSON.stringify(faults)).not.toContain('k3y')
})

test('secrets are stored privately by owner and name, and listed without values', () => {
  const file = initFolder(scratchDir()).paths.secrets
  const scope = { owner: OWNER, name: 'API_KEY', hosts: ['api.example.com'] }
  const other = { ...scope, owner: `0x${'cd'.repeat(32)}` as const }
  putSecret(file, { ...scope, value: 'first-value' })
  putSecret(file, { ...other, value: 'other-value' })
  putSecret(file, { ...scope, value: 'second-value' })
  expect([modeOf(file), listSecrets(file)]).toEqual([0o600, [other, scope]])
  expect(readSecrets(file).at(-1)?.value).toBe('second-value')
  expect(thrownBy(() => putSecret(file, { ...scope, value: 'short' }))).toMatchObject({ code: 'node_secret_invalid' })
  removeSecret(file, OWNER, 'API_KEY')
  expect(readFileSync(file, 'utf8')).not.toContain('second-value')
  expect(thrownBy(() => removeSecret(file, OWNER, 'API_KEY'))).toMatchObject({ code: 'secret_missing' })
})
