import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { makeBundle } from '../../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { compile } from '../../../workflow/compile/compile'
import { graphSchema } from '../../../workflow/graph/graph'
import { judgeEvidence } from '../../offences/judge-evidence'
import { feed, makeEvidence } from '../evidence.fixture'
import { verifyEvidence } from '../verify-evidence'
import { dependsOnTimeZone } from './time-zones'

const catalogue = catalogueOf(bricks)

// The fixture’s run is due on 22 November 2026 at 14:32 UTC. Vancouver was to be 8 hours behind then, until tzdata 2026b made it 7.
test.each([
  [7, true, /Z$/],
  [6, true, /release 2026a of the time zone data/],
  [5, false, /does not show that anybody is at fault.*America\/Vancouver/],
])('a run of a schedule for %d:32 in Vancouver verifies: %s', async (hour, ok, detail) => {
  const config = { expression: `32 ${hour} * * *`, timeZone: 'America/Vancouver' }
  const graph = { ...feed, nodes: feed.nodes.map((node) => (node.id === 'tick' ? { ...node, config } : node)) }
  const verification = await verifyEvidence(await makeEvidence({}, undefined, { graph }), catalogue)
  expect(verification.ok).toBe(ok)
  expect(verification.checks.find(({ id }) => id === 'trigger')?.detail).toMatch(detail)
})

const steps = [
  ['constant', { type: 'text', value: '2027-07-15T12:00:00' }],
  ['time', { mode: 'parse', offset: 'America/Asuncion' }],
  ['time', { mode: 'format', as: 's' }],
  ['median', {}],
  ['feed-write', {}],
]
const idAt = (at: number) => ['text', 'parse', 'format', 'agree', 'write'][at]
const noon = graphSchema.parse({
  ...feed,
  nodes: [feed.nodes[0], ...steps.map(([brick, config], at) => ({ id: idAt(at), brick, version: 1, config, position: { x: 0, y: 0 } }))],
  wires: steps.map((_, at) => ({
    from: at === 0 ? { node: 'tick', port: 'run' } : { node: idAt(at - 1), port: 'value' },
    to: { node: idAt(at), port: at === 0 ? 'run' : 'value' },
  })),
})
const stating = (value: string, members: number, options = {}) =>
  makeEvidence({}, { body: { values: { agree: { value } } }, members }, { graph: noon, ...options })

test('values of earlier time zone data verify, and values of none do not', async () => {
  expect(await verifyEvidence(await stating('1815667200', 7), catalogue)).toMatchObject({
    ok: true,
    releases: ['2024b of the time zone data'],
  })
  const { checks } = await verifyEvidence(await stating('1815670800', 7), catalogue)
  expect(checks.at(-1)).toMatchObject({ id: 'replay', ok: false, detail: expect.stringContaining('that this verifier lacks') })
})

test('an unexplained time disproves a simulated worker, but not an operator, whose data may be newer', async () => {
  expect(await judgeEvidence(await stating('1815670800', 1), catalogue)).toMatchObject([{ kind: 'disproved' }])
  expect(
    await judgeEvidence(
      await stating('1815670800', 1, { operators: [...'abcdefg'], terms: { chains: { 'eip155:31337': { controller: zeroAddress } } } }),
      catalogue,
    ),
  ).toEqual([])
})

test('a zone excuses only the steps that follow it', () => {
  const bundle = makeBundle(compile(noon, catalogue).compiled)
  expect(['text', 'agree'].map((node) => dependsOnTimeZone(bundle, node))).toEqual([false, true])
})
