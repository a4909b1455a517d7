import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const mkr = stringToHex('MKR', { size: 32 })

it.each([{ format: 'utf8' }, { format: 'hex', to: 'text' }])('%j drops the padding of a bytes32', async (config) => {
  expect((await runBrick(brick, { config, inputs: { value: mkr } })).outputs.value).toBe('MKR')
})
