import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { graphSchema } from '../../../workflow/graph/graph'
import { judgeEvidence } from '../../offences/judge-evidence'
import { feed, makeEvidence } from '../evidence.fixture'
import { verifyEvidence } from '../verify-evidence'
import reserves from './evidence-of-picked-total.json'

const catalogue = catalogueOf(bricks)
const everyMember = (release) => Array(7).fill(release)
const fillValue = { answer: () => '{"price":-999}' }

const node = (id, brick, version, config = {}) => ({ id, brick, version, config, position: { x: 0, y: 0 } })
const wiresOf = (...wires) =>
  wires.map((wire) => {
    const [fromNode, fromPort, toNode, toPort] = wire.split(/[.>]/)
    return { from: { node: fromNode, port: fromPort }, to: { node: toNode, port: toPort } }
  })

/** The members agree on the text, so that CSV runs after the agreement. */
const tableInTail = graphSchema.parse({
  ...feed,
  nodes: [
    feed.nodes[0],
    node('fetch', 'http-fetch', 3, { url: 'https://api.example.com/table', expect: 'text' }),
    node('agree', 'identical', 1),
    node('read', 'csv', 1, { column: 'Amount', take: 'last' }),
    node('write', 'feed-write', 1),
  ],
  wires: wiresOf('tick.run>fetch.run', 'fetch.text>agree.value', 'agree.value>read.value', 'read.value>write.value'),
})

test('verifies the real evidence of a total that 48f47810 read by its position, with today’s rules', async () => {
  const verification = await verifyEvidence(reserves, catalogue)
  expect(verification.ok).toBe(true)
  expect(verification.releases).toBeUndefined()
  expect(verification.warnings).toEqual([expect.stringContaining('“Total reserves 1250000”) is read as data')])
})

test('shows no warning that only a faulty minority’s recordings give', async () => {
  const graph = graphSchema.parse({
    ...feed,
    nodes: feed.nodes.map((one) => (one.id === 'pick' ? { ...one, config: { path: '$[*]', take: 'last' } } : one)),
  })
  const warningsIf = async (members: number) => {
    const answer = ({ index }) => (index < members ? '[5,-999]' : '[-998,-1000,-999]')
    return (await verifyEvidence(await makeEvidence({}, undefined, { graph, answer }), catalogue)).warnings
  }
  expect(await warningsIf(2)).toBeUndefined()
  expect(await warningsIf(3)).toEqual([expect.stringContaining('-999')])
})

test('names the release whose rules the members needed', async () => {
  const evidence = await makeEvidence({}, undefined, { ...fillValue, releases: everyMember('50df2656') })
  const { ok, checks, releases } = await verifyEvidence(evidence, catalogue)
  expect({ ok, releases }).toEqual({ ok: true, releases: ['0.2.0 (50df2656)'] })
  expect(checks.find(({ id }) => id === 'replay')?.detail).toBe('7 equal; 7 of them under the rules of release 0.2.0 (50df2656)')
})

test('names the release whose rules the reports needed', async () => {
  const answer = () => 'Bank,Amount\nNorth,100\nSouth,200\n,300\n'
  const evidence = await makeEvidence({}, undefined, { graph: tableInTail, answer, releases: everyMember('50df2656') })
  expect(await verifyEvidence(evidence, catalogue)).toMatchObject({ ok: true, releases: ['0.2.0 (50df2656)'] })
})

test('does not blame a member that has not upgraded, but still one that lies', async () => {
  const graph = graphSchema.parse({
    ...tableInTail,
    nodes: tableInTail.nodes.map((one) => (one.id === 'agree' ? node('agree', 'median', 1) : one)),
    wires: wiresOf('tick.run>fetch.run', 'fetch.text>read.value', 'read.value>agree.value', 'agree.value>write.value'),
  })
  const answer = () => 'Bank,Amount\nNorth,100\nSouth,200\n,300\n'
  const disproved = async (evidence) => (await judgeEvidence(evidence, catalogue)).filter(({ kind }) => kind === 'disproved')
  expect(await disproved(await makeEvidence({}, undefined, { graph, answer, releases: ['50df2656'] }))).toEqual([])
  expect(await disproved(await makeEvidence({ lie: 1 }, undefined, { graph, answer }))).toHaveLength(1)
})

test('accepts no rules of a release that lacks one of the bundle’s bricks', async () => {
  const graph = graphSchema.parse({
    ...tableInTail,
    nodes: [
      ...tableInTail.nodes.map((one) => (one.id === 'read' ? node('read', 'csv', 1) : one)),
      node('pick', 'json-select', 4, { path: '$[-1].Amount' }),
    ],
    wires: [...tableInTail.wires.slice(0, 3), ...wiresOf('read.value>pick.json', 'pick.value>write.value')],
  })
  const answer = () => 'Bank,Amount\nNorth,100\nSouth,200\nTotal reserves,300\n'
  const evidence = await makeEvidence({}, undefined, { graph, answer, releases: everyMember('50df2656') })
  expect((await verifyEvidence(evidence, catalogue)).checks.at(-1)).toMatchObject({ id: 'reports', ok: false })
})

test('accepts no rules of a release that lacks one of the bundle’s settings', async () => {
  const graph = graphSchema.parse({
    ...feed,
    nodes: feed.nodes.map((one) => (one.id === 'pick' ? { ...one, config: { ...one.config, fillValues: 'refuse' } } : one)),
  })
  const evidence = await makeEvidence({}, undefined, { ...fillValue, graph, releases: everyMember('48f47810') })
  expect(evidence.run.end).toBe('settled')
  expect((await verifyEvidence(evidence, catalogue)).checks.at(-1)).toMatchObject({ id: 'replay', ok: false })
})
