import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const checksummed = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'
const address = checksummed.toLowerCase()
const mkr = stringToHex('MKR', { size: 32 })

it.each([
  ['value', checksummed, address],
  ['value', 'MKR', mkr],
  ['formula', `value == "${checksummed}"`, address],
])('by %s, the case %s matches %s', async (by, when, value) => {
  const given = { config: { by, type: 'text', cases: [{ name: 'hit', when }] }, inputs: { value } }
  expect((await runBrick(brick, given)).outputs).toEqual({ hit: true })
})

it('warns about two spellings of one case', () => {
  const config = brick.config.parse({ cases: [address, 'MKR', 'mkr', checksummed].map((when, at) => ({ name: `case${at}`, when })) })
  expect(brick.check?.({ config, inputs: {} })).toMatchObject([{ code: 'duplicate_case', severity: 'warning', path: 'cases.3.when' }])
})
