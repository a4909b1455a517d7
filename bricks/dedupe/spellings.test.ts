import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import type { Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const checksummed = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'
const address = checksummed.toLowerCase()
const mkr = stringToHex('MKR', { size: 32 })

async function isNewAfter(first: Value, second: Value) {
  const { remembered = null } = await runBrick(brick, { inputs: { value: first } })
  return (await runBrick(brick, { inputs: { value: second }, state: remembered })).outputs.isNew
}

it('recognizes another spelling', async () => {
  expect(await isNewAfter([checksummed, mkr], [address, 'MKR'])).toBe(false)
  expect(await isNewAfter('MKR', 'mkr')).toBe(true)
})
