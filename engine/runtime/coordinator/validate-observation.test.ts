import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { exchangesHash } from '../../protocol/observe/witness'
import { catalogueOf } from '../../workflow/compile/resolve'
import { addressOf, idOf, resultOrCode } from '../testing/stand-ins.fixture'
import { validateObservation } from './validate-observation'

const [worker, hash] = [addressOf(1), idOf(1)]
const basis = { inputHash: hash, stateHash: hash }
const catalogue = catalogueOf([{ ...bricks[0], id: 'list', version: 1, data: { payList: ({ paysRows }) => paysRows } }])
const body = { run: hash, worker, ...basis, observedAtMs: 0, settled: {}, exchangesHash: exchangesHash([]) }
const withText = (text) => ({ ...body, values: { agree: { value: text } } })

test.each([
  ['one vote', false, 1, 2 * 65_536],
  ['one vote on a pay list', true, 1, 393_216 + 65_536],
  ['two votes on a pay list', true, 2, 2 * 393_216 + 65_536],
])('a node’s observation with %s has a size limit', async (_, paysRows, votes, maxBytes) => {
  const steps = [
    { brick: 'list', version: 1, config: { paysRows } },
    ...Array(votes).fill({ brick: 'median', version: 1, part: 'frontier' }),
  ]
  const loaded = { run: { id: hash }, bundle: { content: { plan: { steps } } } }
  async function validate(bytes) {
    const body = withText('a'.repeat(bytes - JSON.stringify(withText('')).length))
    const answer = { body, signature: `0x${'11'.repeat(65)}`, exchanges: [], trace: {} }
    return validateObservation(answer, { address: worker, index: -1 }, loaded, basis, { recover: () => worker, catalogue }).worker
  }
  expect(await validate(maxBytes)).toBe(worker)
  expect(await resultOrCode(validate(maxBytes + 1))).toBe('observation_unfit')
})
