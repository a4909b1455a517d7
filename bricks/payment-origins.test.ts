import { expect, it } from 'vitest'
import { bricks } from '.'

const ALL_OF = (origin: string) => ({ block: origin, time: origin, hash: origin })

// An output that is not declared counts as a field that names its work, so a payment’s id from it gets no warning.
it.each([
  ['interval', { scheduled: 'schedule' }],
  ['form', { time: 'action' }],
  ['request', { time: 'block' }],
  ['price-move', { woken: 'clock' }],
  ['chain-event', ALL_OF('block')],
  ['substrate-event', ALL_OF('block')],
  ['new-block', ALL_OF('clock')],
  ['evm-read', ALL_OF('clock')],
  ['substrate-read', ALL_OF('clock')],
  ['feed-read', { block: 'clock' }],
  ['random', { value: 'random', seed: 'random', round: 'clock' }],
  ['graphql', { data: 'whole' }],
  ['http-fetch', { body: 'whole', text: 'whole', status: 'constant' }],
  ['storage-read', { value: 'whole', sha256: 'whole' }],
])('every version of %s declares the outputs that are no fields', (id, origins) => {
  const versions = bricks.filter((brick) => brick.id === id)
  expect(versions.length).toBeGreaterThan(0)
  for (const brick of versions) expect(brick.data?.origins?.({}), `version ${brick.version}`).toEqual(origins)
})
