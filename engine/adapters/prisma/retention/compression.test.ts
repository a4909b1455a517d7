import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { compress, decompress } from './compression'

test('a stored run stays readable, so the dictionary has not changed', async () => {
  expect(await decompress(Buffer.from('AcNSYmPNRLGoCUzp8Eql2FoA', 'base64'))).toBe(
    '{"observations" : [], "attestations" : [], "events" : ["é"]}',
  )
})

test('a large response that four members recorded is stored once', async () => {
  const response = createHash('shake256', { outputLength: 50_000 }).digest('hex')
  const text = JSON.stringify([1, 2, 3, 4].map((worker) => ({ worker, response })))
  const packed = await compress(text)
  expect(packed.length).toBeLessThan(55_000)
  expect(await decompress(packed)).toBe(text)
})
