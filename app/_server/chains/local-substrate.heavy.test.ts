import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Problem, RouteReply, routes } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { LOCAL_SUBSTRATE_CHAIN as chain } from '@/bricks/kit/chains/chain-id'
import { SPEC_PACKAGE } from '@/bricks/kit/chains/local-substrate'
import { createPortAllocator } from '@/engine/host/supervisor/data-dir'
import { readOptions } from '@/engine/host/supervisor/options'
import type { ServiceContext } from '@/engine/host/supervisor/services'
import { manageLocalSubstrate } from '@/engine/host/supervisor/substrate/service'
import type { Installation } from '@/engine/runtime/testing/installation.fixture'
import { PROGRAMS, providePrograms } from '@/scripts/build/programs.mjs'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { removeChain: remove, sendSampleTransfer: transfer, startLocalSubstrate: start, listChains: list } = handlers

vi.setConfig({ testTimeout: 300_000, hookTimeout: 180_000 })

const clone = path.resolve(import.meta.dirname, '../../..')
/** A folder in which the package is installed, at first without the chain spec. */
const project = mkdtempSync(path.join(tmpdir(), 'phat-package-'))
const root = path.join(project, 'node_modules/phat-bricks')
const params = { chain }
const pids = new Map<string, number | undefined>()
let installation: Installation
let manager: Awaited<ReturnType<typeof manageLocalSubstrate>> | undefined

async function restartSupervisor() {
  await manager?.close()
  const options = readOptions([], { PHAT_DIR: process.env.PHAT_DIR }, root)
  mkdirSync(path.join(options.home, 'logs'), { recursive: true })
  const trackPid = (name: string, pid: number | undefined) => void pids.set(name, pid)
  const context: ServiceContext = { options, env: {}, portFor: createPortAllocator(options.home), trackPid, echo: () => {}, log: () => {} }
  manager = await manageLocalSubstrate(context, Promise.resolve())
  vi.stubEnv('SUBSTRATE_CONTROL_URL', context.env.SUBSTRATE_CONTROL_URL)
}

const chains = async () => (await ask<RouteReply<typeof routes.listChains>>(list)).body
const send = (body: object) => ask<Problem>(transfer, { method: 'POST', params, body })

function untilRelayerHas(tokens: bigint) {
  const listed = { id: chain, local: true, isWritable: true, problem: null, relayer: { balancePlanck: String(tokens * 10n ** 12n) } }
  const expected = { localSubstrate: 'running', substrateChains: [listed] }
  return vi.waitFor(async () => expect(await chains()).toMatchObject(expected), { timeout: 120_000, interval: 500 })
}

beforeAll(async () => {
  await providePrograms(clone, { programs: { substrate: PROGRAMS.substrate }, into: path.join(root, 'dist') })
  writeFileSync(path.join(root, 'package.json'), '{ "type": "module" }')
  installation = await serveInstallation({ isRunning: false })
  await installation.engine.start()
})
afterAll(async () => {
  await manager?.close()
  await installation.close()
  vi.unstubAllEnvs()
  rmSync(project, { recursive: true })
})

test('the local Asset Hub starts once its runtime is installed, survives a kill and a restart, and stays removed', async () => {
  await restartSupervisor()
  expect((await chains()).localSubstrate).toBe('not_installed')
  const refusal = await ask<Problem>(start, { method: 'POST', params })
  expect(refusal.body).toMatchObject({ code: 'local_chain_failed', remedy: expect.stringContaining(`npm install ${SPEC_PACKAGE.name}@`) })

  mkdirSync(path.join(project, 'node_modules/@substrate'))
  symlinkSync(path.join(clone, 'node_modules', SPEC_PACKAGE.name), path.join(project, 'node_modules', SPEC_PACKAGE.name))
  expect((await ask(start, { method: 'POST', params })).status).toBe(202)
  await untilRelayerHas(1_000_000n)

  const to = (await chains()).substrateChains[0]?.relayer?.address
  expect((await send({ to: `${to}1`, amount: '5' })).body.code).toBe('bad_address')
  expect((await send({ to, amount: '0.05' })).body.errors).toMatchObject([{ path: 'amount' }])
  expect((await send({ to, amount: '5' })).status).toBe(202)
  await untilRelayerHas(1_000_005n)

  const killed = Number(pids.get('substrate'))
  process.kill(killed, 'SIGKILL')
  await vi.waitFor(() => expect(pids.get('substrate') ?? killed).not.toBe(killed), { timeout: 30_000 })
  await untilRelayerHas(1_000_005n)
  await restartSupervisor()
  await untilRelayerHas(1_000_005n)

  await ask(remove, { method: 'DELETE', params })
  await restartSupervisor()
  expect(await chains()).toMatchObject({ localSubstrate: 'stopped', substrateChains: [] })
  await ask(start, { method: 'POST', params })
  await untilRelayerHas(1_000_005n)
})
