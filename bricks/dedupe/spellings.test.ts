import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import type { Brick, Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'
import v1 from './v1'

const checksummed = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'
const address = checksummed.toLowerCase()
const mkr = stringToHex('MKR', { size: 32 })

async function isNewAfter(firstBrick: Brick, first: Value, secondBrick: Brick, second: Value) {
  const { remembered = null } = await runBrick(firstBrick, { inputs: { value: first } })
  return (await runBrick(secondBrick, { inputs: { value: second }, state: remembered })).outputs.isNew
}

it('recognizes another spelling from version 2 on', async () => {
  expect(await isNewAfter(brick, [checksummed, mkr], brick, [address, 'MKR'])).toBe(false)
  expect(await isNewAfter(brick, 'MKR', brick, 'mkr')).toBe(true)
  expect(await isNewAfter(v1, checksummed, v1, address)).toBe(true)
})

it('recognizes what version 1 has seen', async () => {
  expect(await isNewAfter(v1, checksummed, brick, checksummed)).toBe(false)
})
