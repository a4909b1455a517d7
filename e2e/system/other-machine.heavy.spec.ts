import { copyFileSync, existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from '@playwright/test'
import { startAnvil } from '../../engine/adapters/evm'
import { startLoopback } from '../../engine/adapters/http/loopback.fixture'
import { startPostgres } from '../../engine/host/supervisor/postgres/start-postgres'
import { bundleOf, createOwner, feedGraph, termsOf } from '../../engine/runtime/testing/installation.fixture'
import { test } from '../csp-test.fixture'
import { openShells, type Typed } from '../shells'

const cleanups: (() => Promise<unknown>)[] = []
test.afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
})

/** Returns the shell code blocks that follow a heading in a docs page. */
function commandsOf(page: string, heading: string): string[] {
  const text = readFileSync(path.resolve(import.meta.dirname, `../../docs/${page}.md`), 'utf8')
  return [...text.slice(text.indexOf(`# ${heading}\n`)).matchAll(/```sh\n(.*?)```/gs)].map(([, commands = '']) => commands)
}

async function open() {
  const source = await startLoopback((_, response) => response.writeHead(200, { 'content-type': 'application/json' }).end('{"price":"7"}'))
  const shells = openShells()
  cleanups.push(source.close, shells.close)
  return { ...shells, graph: feedGraph(source.origin), allow: { PHAT_ALLOW_HOSTS: source.host } }
}

async function apiOf(start: Typed) {
  const [, url] = await start.until(/^Open (\S+) /m)
  return async (route: string, body?: object) => {
    const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
    const reply = await fetch(`${url}/api/v1/${route}`, body ? post : {})
    const text = await reply.text()
    expect(reply.ok, text).toBe(true)
    return JSON.parse(text)
  }
}
type Api = Awaited<ReturnType<typeof apiOf>>

/** Deploys a graph. Returns a function that starts a run and waits until the run has settled. */
async function deploy(first: Api, graph: ReturnType<typeof feedGraph>) {
  const owner = createOwner((await first('health')).instance)
  await first('deployments', { graph, signed: owner.deploy(termsOf(bundleOf(graph), 4)) })
  const [{ id }] = (await first('deployments')).deployments
  return async (call: Api): Promise<string> => {
    const { nextNonce: nonce } = await call(`owners/${owner.key}`)
    await call(`deployments/${id}/runs`, { signed: owner.sign({ ...owner.act('run', id).act, nonce }) })
    const [run] = (await call('runs')).runs
    await expect.poll(() => call(`runs/${run.id}`), { timeout: 120_000, intervals: [200] }).toMatchObject({ status: 'settled' })
    return run.id
  }
}

async function stop(typed: Typed) {
  typed.signal('SIGINT')
  await typed.ended
}

test('by the manual: a backup while runs are under way is restored in another folder, and the next run settles there', async () => {
  const { at, type, graph, allow } = await open()
  const [backUp = ''] = commandsOf('backup', 'Make a backup')
  const [restore = ''] = commandsOf('backup', 'Restore')
  const original = type('old', 'npx --no-install phat start', allow)
  const old = await apiOf(original)
  await old('workflows', { graph })
  const settle = await deploy(old, graph)
  const run = await settle(old)
  const held = (call: Api) => Promise.all([call('workflows'), call(`runs/${run}/evidence`)])
  const before = await held(old)

  const backup = type('old', backUp, allow)
  while (backup.said() === '') await settle(old)
  expect(await backup.ended, backup.said()).toBe(0)
  await type('old', restore).until(/is in use by process/)
  await stop(original)
  const locks = ['instance.json', 'processes.json', 'postgres/data/postmaster.pid']
  expect(locks.filter((file) => existsSync(at('old', `.phat/${file}`)))).toEqual([])

  copyFileSync(at('old', 'phat.backup'), at('new', 'phat.backup'))
  const copy = type('new', restore)
  const fresh = await apiOf(copy)
  expect(await held(fresh)).toEqual(before)
  expect(await settle(fresh)).not.toBe(run)
  const unended = async () => (await fresh('runs')).runs.filter(({ endedMs }: { endedMs: number | null }) => endedMs === null)
  await expect.poll(unended, { timeout: 180_000 }).toEqual([])
  expect(copy.said()).not.toContain('was rolled back')
})

test('by the manual: an engine in a second folder settles a run, and the web app says whether one runs', async () => {
  const servers = openShells()
  const [postgres, chain] = await Promise.all([
    startPostgres({ dir: servers.at('postgres') }),
    startAnvil({ stateFile: servers.at('chain', 'state.json'), blockTimeSeconds: 1, mixedMining: true }),
  ])
  cleanups.push(servers.close, postgres.stop, chain.stop)
  const { at, type, graph, allow } = await open()
  const [start = '', pack = '', run = ''] = commandsOf('scaling', 'Run an engine on another machine')
  const web = type('web', start.replace(/postgresql:\S+/, postgres.url).replace(/https:\S+/, chain.url), allow)
  const call = await apiOf(web)
  expect(web.said()).toContain('waits for an engine')
  expect(web.said()).not.toContain('everything ready')

  const packed = type('web', pack, { ...allow, DATABASE_URL: postgres.url, CHAIN_RPC_URL: chain.url })
  expect(await packed.ended, packed.said()).toBe(0)
  expect(packed.said()).toContain('WORKERS_DATABASE_URL')
  copyFileSync(at('web', 'engine.pack'), at('engine', 'engine.pack'))
  const engine = type('engine', run)
  await engine.until(/The engine runs/)
  await web.until(/1 runs elsewhere/)
  await (await deploy(call, graph))(call)
  await stop(engine)
  await web.until(/1 runs elsewhere.*no engine is running/s)
})
