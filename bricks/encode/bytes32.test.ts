import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const mkr = stringToHex('MKR', { size: 32 })

const encode = (value: string) => runBrick(brick, { config: { format: 'bytes32' }, inputs: { value } })

it('pads short text to a bytes32', async () => {
  expect((await encode('MKR')).outputs.value).toBe(mkr)
})

it('refuses text of more than 32 bytes', async () => {
  await expect(encode('€'.repeat(11))).rejects.toMatchObject({ code: 'overflow' })
})
