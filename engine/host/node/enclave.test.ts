import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, expect, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { serveGuestAgent } from '../../adapters/intel/services.fixture'
import { stopForwardingLog } from '../telemetry/forward-log'
import { log } from '../telemetry/log'
import { applyEnclaveConfig, provideFolder, requestClaim } from './enclave'
import { readPolicy } from './policy'
import { saveSettings } from './settings'

const home = mkdtempSync(path.join(os.tmpdir(), 'phat-enclave-'))
afterAll(() => rmSync(home, { recursive: true }))

const folder = provideFolder(path.join(home, 'node'))
const OWNER = `0x${'11'.repeat(20)}`
const config = { at: 'https://oracle.example', rpc: { 'eip155:1': ['https://rpc.example/KEY'] }, policy: { owners: [OWNER] } }

function apply(content: object | string, env = {}, to = folder) {
  writeFileSync(path.join(home, 'config'), typeof content === 'string' ? content : JSON.stringify(content))
  return applyEnclaveConfig(to, path.join(home, 'config'), env)
}

test('a restart keeps the key and the known installations, and takes everything else from the host’s file', async () => {
  const known = { instance: 'phat-1', adopted: ['phat-2'] }
  saveSettings(folder, { ...known, rpc: { 'eip155:5': ['https://old.example'] }, allowedHosts: ['a:1'], monitor: { host: 'a', port: 1 } })
  expect(provideFolder(folder.paths.dir).signer.address).toBe(folder.signer.address)
  expect(await apply(config)).toEqual({ ...known, at: config.at, rpc: config.rpc })
  expect(readPolicy(folder.paths.policy).owners).toEqual([OWNER])
})

test.each<[string, object | string]>([
  ['only at, logUrl, rpc and policy', { ...config, allowedHosts: ['127.0.0.1:80'] }],
  ['not valid JSON', '{"rpc": https://rpc.example/KEY'],
  ['larger than 64 KiB', ' '.repeat(65_537)],
  ['invalid value at “rpc”', { ...config, rpc: { 'https://rpc.example/KEY': 1 } }],
  ['invalid value at “logUrl”', { ...config, logUrl: 'https://me:KEY@logs.example' }],
  ['not a chain id', { ...config, rpc: { mainnet: ['https://rpc.example/KEY'] } }],
  ['There is no setting “owner”', { ...config, policy: { owner: OWNER } }],
])('a file is refused without quoting a URL: %s', async (problem, content) => {
  const { message } = await apply(content).catch((error) => error)
  expect(message).toContain(problem)
  expect(message).not.toContain('KEY')
})

test('private hosts and the operator’s own secrets are refused', async () => {
  await expect(apply(config, { PHAT_ALLOW_HOSTS: '127.0.0.1:80' })).rejects.toThrow('cannot use PHAT_ALLOW_HOSTS')
  await expect(apply(config, { PHAT_PROXY_GUARD: 'proxy' })).rejects.toThrow('cannot use PHAT_PROXY_GUARD')
  const other = provideFolder(path.join(home, 'other'))
  writeFileSync(other.paths.secrets, '[]')
  await expect(apply(config, {}, other)).rejects.toThrow('secrets.json')
})

test('a node does not start without a TDX quote', async () => {
  const socket = path.join(home, 'agent.sock')
  await expect(requestClaim(socket, folder)).rejects.toMatchObject({ code: 'enclave_agent' })
  const agent = await serveGuestAgent(socket, () => ({ quote: '0x', events: [] }))
  await expect(requestClaim(socket, folder).finally(agent.close)).rejects.toThrow('has no TDX quote')
})

test('the log reaches the operator’s URL even if another setting is wrong, and a burst is cut off', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {})
  const lines: string[] = []
  const server = await startLoopback(async (request, response) => {
    lines.push(await text(request))
    response.end()
  })
  await expect(apply({ ...config, at: 1, logUrl: server.origin })).rejects.toThrow('invalid value at “at”')
  for (let n = 0; n < 100; n++) log('error', `Line ${n}`)
  await stopForwardingLog().finally(server.close)
  expect(lines).toContain('Line 0\n')
  expect(lines).toHaveLength(32)
})
