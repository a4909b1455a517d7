import { zeroAddress } from 'viem'
import { expect, it } from 'vitest'
import { call, catalogue, pickedGraph } from '../../workflow/compile/unverified.fixture'
import { type Misbehaviour, makeEvidence } from '../dry-run/evidence.fixture'
import { verifyEvidence } from '../dry-run/verify-evidence'
import { judgeEvidence } from './judge-evidence'

/** Each worker receives another proof. */
const evidenceOf = (misbehaviour?: Misbehaviour) =>
  makeEvidence({}, misbehaviour, {
    graph: pickedGraph([call('verify(string proof)')], ['one.value write.proof']),
    terms: {
      chains: { 'eip155:31337': { controller: zeroAddress } },
      targets: { write: [{ chain: 'eip155:31337', contract: `0x${'11'.repeat(20)}` }] },
    },
    answer: ({ index }) => `{"proof":"proof ${index}"}`,
  })

it('a run that takes one worker’s value verifies, and no honest worker gets a strike', async () => {
  const evidence = await evidenceOf()
  expect(evidence.agreement?.values).toEqual({ one: { value: expect.stringMatching(/^proof \d+$/) } })
  expect((await verifyEvidence(evidence, catalogue)).checks.filter(({ ok }) => !ok)).toEqual([])
  expect(await judgeEvidence(evidence, catalogue)).toEqual([])
})

it('a worker whose value does not follow from its recording is still disproved', async () => {
  const evidence = await evidenceOf({ body: { values: { one: { value: 'invented' } } }, members: 1 })
  expect(await judgeEvidence(evidence, catalogue)).toMatchObject([{ kind: 'disproved', node: 'one' }])
})
