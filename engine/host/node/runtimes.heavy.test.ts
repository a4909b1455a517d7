import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { parseUnits } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { NODE_VERSIONS, provideNode } from '../../../scripts/test-tools.mjs'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { feedAbi } from '../../contracts/abi.gen'
import { deployGraph, openInstallation, pressRun, readerOf, untilEnded } from '../../runtime/testing/installation.fixture'
import { anyBrick, workflow } from '../../sdk'
import { graphSchema } from '../../workflow/graph/graph'
import { openNodeHub, runBy } from './installation.fixture'

const PHAT = path.resolve(import.meta.dirname, '../../../phat.mjs')
const REPLIES = {
  '/chart/%5EGSPC': ['text/plain', '6100.25'],
  '/x/b': ['text/plain', '7'],
  '/rate': ['text/plain; charset=windows-1252', Buffer.from('Rate: \x960.75 %', 'latin1')],
  '/euro': ['application/json; charset=windows-1252', Buffer.from('{"data":{"price":"\x8012.50"}}', 'latin1')],
  '/latin10': ['text/plain; charset=iso-8859-16', '12'],
  '/riyal': ['text/plain; charset=utf-8', 'Net: -\u20c1120.50'],
}

let [source, installation, hub, nodes] = []

beforeAll(async () => {
  const executables = NODE_VERSIONS.map(provideNode)
  source = await startLoopback(({ url }, reply) => reply.writeHead(200, { 'content-type': REPLIES[url][0] }).end(REPLIES[url][1]))
  installation = await openInstallation({ allow: [source.host] })
  hub = await openNodeHub(installation)
  await installation.engine.start()
  nodes = await Promise.all(['A', 'B', 'C', 'D'].map((name, at) => hub.add(name, { allow: [source.host], execPath: executables[at % 3] })))
  await Promise.all(nodes.map((node) => node.start()))
}, 600_000)

afterAll(async () => {
  await hub?.close()
  await Promise.all([installation?.close(), source?.close()])
})

const numberIn = (add, value) => add('parse-number', 1, {}, { value: add('regex-extract', 2, {}, { value }).value }).value
const text = (at) => ({ url: source.origin + at, expect: 'text' })
const fetched = (version, at) => (add, run) => numberIn(add, add('http-fetch', version, text(at), run).text)
const stored = (add, run) => numberIn(add, add('storage-read', 6, text('/rate'), run).value)

function euro(add, run) {
  const { data } = add('graphql', 4, { url: `${source.origin}/euro`, query: '{ price }' }, run)
  return add('json-select', 5, { confirmed: { value: { path: '$.price', as: 'decimal', type: 'text', symbol: '€' } } }, { json: data })
    .value
}

function noon(add, run) {
  const { value } = add('constant', 1, { type: 'text', value: '2027-07-15T12:00:00' }, run)
  const parsed = add('time', 1, { mode: 'parse', offset: 'America/Asuncion' }, { value })
  return add('time', 1, { mode: 'format', as: 's' }, { value: parsed.value }).value
}

const INPUTS = [
  ['“^” in a path', fetched(5, '/chart/^GSPC'), '6100.25'],
  ['a dot segment', fetched(5, '/x/.a/../b'), '7'],
  ['“€” in windows-1252', euro, '12.5'],
  ['iso-8859-16', fetched(5, '/latin10'), '12'],
  ['noon in Asunción', noon, '1815663600'],
  ['a dash in windows-1252', fetched(4, '/rate'), undefined],
  ['a dash in a stored file', stored, undefined],
  ['a minus before the riyal sign', fetched(5, '/riyal'), undefined],
]

function graphOf(read) {
  const flow = workflow('Runtimes')
  let count = 0
  const add = (brick, version, config, inputs) => flow.add(`step${count++}`, anyBrick(brick, version)(config, inputs))
  const value = read(add, { run: add('cron', 1, { expression: '0 9 29 2 *', timeZone: '+02:00' }).run })
  flow.add('write', anyBrick('feed-write', 1)({ decimals: 8 }, { value: add('identical', 1, {}, { value }).value }))
  return graphSchema.parse(flow.toJSON())
}

test('nodes on three versions of Node.js read each input alike, and their evidence verifies on all three', async () => {
  const { engine, settings } = installation
  const deployments = []
  for (const [, read] of INPUTS) deployments.push(await deployGraph(installation, graphOf(read), 4, runBy(nodes)))
  // Without the fourth node, a quorum needs every version.
  await nodes[3].stop()

  for (const [at, [name, , value]] of INPUTS.entries()) {
    const { run } = await untilEnded(engine, await pressRun(installation, deployments[at]), 180_000)
    expect(run.status === 'settled', `${name}: ${run.reason}`).toBe(value !== undefined)
    const evidence = await engine.getEvidence(run.id)
    for (const version of NODE_VERSIONS) expect(evidence.run.reason).toContain(`Node.js ${version}.`)
    if (value === undefined)
      expect(
        evidence.observations.map(({ observation }) => observation.body.values),
        name,
      ).toEqual([{}, {}, {}])
    else {
      const address = (await engine.getDeployment(deployments[at])).targets.write[0].receiver
      const [, answer] = await readerOf(installation).readContract({ address, abi: feedAbi, functionName: 'latestRoundData' })
      expect(answer, name).toBe(parseUnits(value, 8))
    }
    const file = path.join(settings.phatDir, 'evidence.json')
    writeFileSync(file, JSON.stringify(evidence))
    for (const version of NODE_VERSIONS) {
      const { stdout } = await promisify(execFile)(provideNode(version), [PHAT, 'verify', file, '--json'])
      expect(JSON.parse(stdout).checks, `${name} on ${version}`).toContainEqual(
        expect.objectContaining({ id: 'replay', detail: '3 equal' }),
      )
    }
  }
})
