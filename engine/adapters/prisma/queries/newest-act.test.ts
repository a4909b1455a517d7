import { expect, test } from 'vitest'
import { createNewestActReader } from './newest-act'

const id = `0x${'11'.repeat(32)}` as const
const pause = { action: 'pause', instance: 'abcd1234', owner: `0x${'22'.repeat(20)}`, nonce: 1, expiryMs: 1_000, deployment: id }
const signature = `0x${'33'.repeat(65)}`

test('an unchanged act is the same object, and any change to its row is parsed again', async () => {
  let row = { act: pause, signature }
  const read = createNewestActReader({ ask: async () => [{ id, text: JSON.stringify(row) }] })
  const first = await read(id)
  expect(first).toEqual(row)
  expect(await read(id)).toBe(first)
  row = { act: { ...pause, action: 'resume' }, signature }
  expect(await read(id)).toEqual(row)
  row = { ...row, signature: 'none' }
  await expect(read(id)).rejects.toThrow(/signature/)
})
