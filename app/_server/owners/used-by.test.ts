import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { usageOf } from './used-by'

test.each([
  ['simulated workers', { n: 4 }, ['HOOK', 'KEY'], []],
  ['operators', { operators: [] }, ['HOOK'], ['KEY']],
])('with %s, a source’s secret is listed where it is held', (_, committee, used, held) => {
  const id = numberToHex(1, { size: 32 })
  const secretsOn = { installation: [{ name: 'HOOK', hosts: [] }], nodes: [{ name: 'KEY', hosts: [] }] }
  const versions = new Map([[id, { bundleId: 'b', act: { terms: { committee } } }]])
  const facts = new Map([['b', { secrets: ['HOOK', 'KEY'], hosts: [], secretsOn }]])
  const usage = usageOf(numberToHex(1, { size: 20 }), [{ id }], versions, facts)
  expect([[...usage.secrets.keys()], [...usage.held.keys()]]).toEqual([used, held])
})
