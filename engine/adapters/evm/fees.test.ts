import fc from 'fast-check'
import { expect, test } from 'vitest'
import { feesAbove, feesBelow, offerFees, scale } from './fees'

const settings = { name: 'Chain', fees: { kind: 'eip1559' as const, multiplier: 1.5, capWei: 1_000n } }

test('an offer has room for the base fee times the multiplier, and pays the tip as it is', () => {
  expect(offerFees(settings, { baseFeeWei: 100n, tipWei: 10n })).toEqual({ maxFeePerGasWei: 160n, maxPriorityFeePerGasWei: 10n })
})

test('a legacy gas price is paid as the node suggests it, with room for a base fee where there is one', () => {
  const legacy = { ...settings, fees: { ...settings.fees, kind: 'legacy' as const } }
  const price = (baseFeeWei: bigint, tipWei: bigint) => offerFees(legacy, { baseFeeWei, tipWei })
  expect(price(0n, 10n)).toEqual({ maxFeePerGasWei: 10n, maxPriorityFeePerGasWei: 10n })
  expect(price(100n, 10n)).toEqual({ maxFeePerGasWei: 150n, maxPriorityFeePerGasWei: 150n })
  // What was paid above the base fee is the next suggested tip.
  expect(price(100n, 50n)).toEqual({ maxFeePerGasWei: 150n, maxPriorityFeePerGasWei: 150n })
})

test('a replacement multiplies what is paid', () => {
  const earlier = { maxFeePerGasWei: 120n, maxPriorityFeePerGasWei: 10n }
  expect(offerFees(settings, { baseFeeWei: 100n, tipWei: 10n }, earlier)).toEqual({ maxFeePerGasWei: 165n, maxPriorityFeePerGasWei: 15n })
})

test('an offer stays within the cap, as long as the base fee does', () => {
  expect(offerFees(settings, { baseFeeWei: 900n, tipWei: 2_000n })).toEqual({ maxFeePerGasWei: 1_000n, maxPriorityFeePerGasWei: 1_000n })
  expect(() => offerFees(settings, { baseFeeWei: 1_001n, tipWei: 0n })).toThrow('above the cap')
})

test('a replacement raises both fees by an eighth or more, or says that the cap forbids it', () => {
  const fee = fc.bigInt({ min: 0n, max: 2_000n })
  fc.assert(
    fc.property(fee, fee, fee, fee, (baseFeeWei, tipWei, a, b) => {
      const earlier = { maxFeePerGasWei: a > b ? a : b, maxPriorityFeePerGasWei: a > b ? b : a }
      try {
        const offer = offerFees(settings, { baseFeeWei, tipWei }, earlier)
        expect(offer.maxFeePerGasWei * 8n).toBeGreaterThanOrEqual(earlier.maxFeePerGasWei * 9n)
        expect(offer.maxPriorityFeePerGasWei * 8n).toBeGreaterThanOrEqual(earlier.maxPriorityFeePerGasWei * 9n)
        expect(offer.maxFeePerGasWei).toBeLessThanOrEqual(1_000n)
        expect(offer.maxPriorityFeePerGasWei).toBeLessThanOrEqual(offer.maxFeePerGasWei)
      } catch (error) {
        expect(error).toMatchObject({ code: 'fee_above_cap', retry: true })
        expect(earlier.maxFeePerGasWei * 9n).toBeGreaterThan(8n * 990n)
      }
    }),
  )
})

test('a product is rounded up, never down', () => {
  expect([scale(1n, 1.25), scale(4n, 1.25), scale(0n, 3)]).toEqual([2n, 5n, 0n])
})

const market = { baseFeeWei: 100n, tipWei: 10n }
const offered = offerFees(settings, market)

test('an underpriced offer follows the minimum that the node names, and is not raised on a guess or beyond the cap', () => {
  expect(feesAbove(settings, market, offered, { minTipWei: 25n })).toEqual({ maxFeePerGasWei: 175n, maxPriorityFeePerGasWei: 25n })
  expect(feesAbove(settings, market, offered, { minFeeWei: 200n })).toEqual({ maxFeePerGasWei: 310n, maxPriorityFeePerGasWei: 10n })
  expect(feesAbove(settings, market, offered, {})).toBeNull()
  expect(feesAbove(settings, market, offered, { minTipWei: 901n })).toBeNull()
})

test('an offer above a node’s cap gives up headroom, and most of it if the cap is unknown or rounded', () => {
  expect(feesBelow(settings, market, offered, 150n)).toEqual({ maxFeePerGasWei: 150n, maxPriorityFeePerGasWei: 10n })
  expect(feesBelow(settings, market, offered, 160n)).toEqual({ maxFeePerGasWei: 123n, maxPriorityFeePerGasWei: 10n })
  expect(feesBelow(settings, market, offered, 109n)).toBeNull()
})

test('a lowered offer keeps its tip, and leaves room for a minimum that a node has named', () => {
  const rejected = { maxFeePerGasWei: 400n, maxPriorityFeePerGasWei: 70n }
  expect(feesBelow(settings, market, rejected, 170n)).toEqual({ maxFeePerGasWei: 170n, maxPriorityFeePerGasWei: 70n })
  expect(feesBelow(settings, market, rejected, 169n, { minTipWei: 70n })).toBeNull()
})

test.each(['eip1559', 'legacy'] as const)('a lowered %s offer fits the limit and can be mined, and exists if any does', (kind) => {
  const chain = { ...settings, fees: { ...settings.fees, kind } }
  const prices = fc.record({ baseFeeWei: fc.bigInt({ min: 0n, max: 500n }), tipWei: fc.bigInt({ min: 1n, max: 200n }) })
  fc.assert(
    fc.property(prices, prices, fc.bigInt({ min: -5n, max: 1_000n }), (then, now, limitWei) => {
      const rejected = offerFees(chain, then)
      fc.pre(limitWei < rejected.maxFeePerGasWei)
      const lowered = feesBelow(chain, now, rejected, limitWei)
      if (!lowered) return void expect(limitWei).toBeLessThan(now.baseFeeWei + now.tipWei)
      expect(lowered.maxFeePerGasWei).toBeLessThanOrEqual(limitWei)
      expect(lowered.maxFeePerGasWei).toBeGreaterThan(now.baseFeeWei)
      expect(lowered.maxPriorityFeePerGasWei).toBeLessThanOrEqual(lowered.maxFeePerGasWei)
    }),
    { seed: 60, numRuns: 1_000 },
  )
})
