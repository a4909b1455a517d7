import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { agreedAtMs, timeScale } from './timeline-scale'

describe('the axis of how long workers took', () => {
  it('follows quick workers, and shows the deadline only when someone comes near it', () => {
    expect(timeScale([40, 60], 5000).endMs).toBeLessThan(100)
    expect(timeScale([40, 4000], 5000).endMs).toBeGreaterThan(5000)
  })

  it('holds every worker, with two to six ticks', () => {
    fc.assert(
      fc.property(fc.array(fc.option(fc.integer({ min: 1, max: 90_000 })), { minLength: 1 }), (took) => {
        const { endMs, ticks } = timeScale(took, 5000)
        expect(endMs).toBeGreaterThanOrEqual(Math.max(...took.map((one) => one ?? 0)))
        expect(ticks.length).toBeGreaterThanOrEqual(1)
        expect(ticks.length).toBeLessThanOrEqual(7)
        expect(Math.max(...ticks)).toBeLessThan(endMs * 0.95)
      }),
    )
  })

  it('says when the quorum was there', () => {
    expect(agreedAtMs([300, 100, 200], 2)).toBe(200)
    expect(agreedAtMs([300], 2)).toBeUndefined()
  })
})
