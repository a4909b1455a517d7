import { describe, expect, it } from 'vitest'
import { REJECTION_SAMPLES } from './samples.fixture'
import { classifyRejection } from './table'

describe('classifyRejection', () => {
  it('reads the class and the limit of every client’s errors', () => {
    const read = REJECTION_SAMPLES.map(({ client, code, message }) => ({ client, code, message, ...classifyRejection(message) }))
    expect(read).toEqual(REJECTION_SAMPLES)
  })
})
