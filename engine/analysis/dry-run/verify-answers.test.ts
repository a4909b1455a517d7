import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { SAMPLE_CONSUMERS } from '../../contracts/sample-addresses'
import { ALREADY_ANSWERED, type Evidence, sealEvidence } from '../../protocol/record/evidence'
import { randomnessAddress } from '../../protocol/settle/answers/answer-contracts'
import { catalogueOf } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { priceAnswer, randomAnswer } from './answers.fixture'
import { type EvidenceOptions, makeEvidence } from './evidence.fixture'
import { verifyEvidence } from './verify-evidence'

const catalogue = catalogueOf(bricks)
const functions = priceAnswer('functions')
const vrf = randomAnswer()
const chain = 'eip155:31337'
const OTHER = `0x${'01'.repeat(20)}` as const
const chains = { [chain]: { controller: `0x${'c0'.repeat(20)}` } } as const

const make = (graph: Graph, contract: string, options: EvidenceOptions = {}) =>
  makeEvidence({}, undefined, {
    graph,
    terms: { chains, targets: { answer: [{ chain, contract }] } },
    ...options,
  })

/** Changes a copy, seals it again, and verifies it. */
function verifyChanged(evidence: Evidence, change: (copy: Evidence) => unknown = () => {}) {
  const copy: Evidence = JSON.parse(JSON.stringify(evidence))
  change(copy)
  return verifyEvidence(sealEvidence(copy), catalogue)
}
const failureOf = async (...args: Parameters<typeof verifyChanged>) =>
  (await verifyChanged(...args)).checks.flatMap(({ ok, id, detail }) => (ok ? [] : `${id}: ${detail}`)).join()
const markAnswered = ({ settlements }: Evidence) => Object.assign(settlements[0] ?? {}, { status: ALREADY_ANSWERED })

describe.each([
  { graph: functions, contract: 'requests', receiver: 'router 0x' },
  { graph: priceAnswer('any-api'), contract: SAMPLE_CONSUMERS.operator, receiver: `operator ${SAMPLE_CONSUMERS.operator}` },
  { graph: vrf, contract: 'randomness', receiver: `randomness contract ${randomnessAddress(chain)}` },
])('evidence of an answer to $contract', async ({ graph, contract, receiver }) => {
  const evidence = await make(graph, contract)

  it('verifies, and names the receiver', async () => {
    const { checks } = await verifyChanged(evidence)
    expect(checks.filter(({ ok }) => !ok)).toEqual([])
    expect(evidence.reports).toHaveLength(1)
    expect(checks.find(({ id }) => id === 'targets')?.detail).toContain(receiver)
  })

  it('refuses another receiver', async () => {
    const change = ({ targets }: Evidence) => Object.assign(targets.answer?.[0] ?? {}, { receiver: OTHER })
    expect(await failureOf(evidence, change)).toMatch(/^targets: targets\.answer\.0\.receiver/)
  })
})

it('refuses a request to another router, although a quorum signed its answer', async () => {
  expect(await failureOf(await make(functions, 'requests', { watches: OTHER }))).toMatch(/^trigger: .*not named after what was seen/)
})

it('refuses terms with a second target for the answer', async () => {
  const target = { chain, contract: 'randomness' }
  const evidence = await make(vrf, 'randomness', { terms: { chains, targets: { answer: [target, target] } } })
  expect(await failureOf(evidence)).toMatch(/^targets: The signed list of targets for brick answer/)
})

it('replays an error answer for a source that failed at every member', async () => {
  const evidence = await make(functions, 'requests', { answer: () => '{}' })
  expect(evidence.agreement?.values).toEqual({ agree: {} })
  expect(await failureOf(evidence)).toBe('')
})

it('notes that another transaction answered first, and accepts that only of an answer', async () => {
  const { ok, signers } = await verifyChanged(await make(vrf, 'randomness'), markAnswered)
  expect([ok, signers?.limits.at(-1)]).toEqual([true, expect.stringContaining('another transaction had answered')])
  expect(await failureOf(await makeEvidence({}, undefined, { terms: { chains } }), markAnswered)).toMatch(/0 of 1 settlements are final/)
})
