import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const checksummed = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'
const address = checksummed.toLowerCase()
const mkr = stringToHex('MKR', { size: 32 })

it.each([
  [checksummed, address],
  ['MKR', mkr],
])('finds the key %s by %s', async (key, value) => {
  const table = { [key]: 'hit' }
  expect((await runBrick(brick, { config: { table }, inputs: { value } })).outputs.value).toBe('hit')
  expect((await runBrick(brick, { inputs: { value, table } })).outputs.value).toBe('hit')
})

it('reports two spellings of one key, and does not guess between them', async () => {
  const config = brick.config.parse({ table: { [checksummed]: 'a', [checksummed.toUpperCase()]: 'b' } })
  expect(brick.check?.({ config, inputs: {} })).toMatchObject([{ code: 'duplicate_key', severity: 'warning' }])
  await expect(runBrick(brick, { config, inputs: { value: address } })).rejects.toMatchObject({ code: 'duplicate_key' })
})
