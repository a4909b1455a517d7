import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { whyRefused } from './agreement-events'

const tooFew = new Fault('too_few_sources', '2 of 3 needed markets gave a price.', {
  remedy: '',
  sources: [{ title: 'Kraken', message: 'api.kraken.com answered 429.' }],
}).toJSON()
const looking = (fault?: typeof tooFew) => ({ answer: { exchanges: [], trace: { oracle: fault ? { fault } : {} } }, atMs: 0 })
const asked = (missing: number) => ({
  answers: Array.from({ length: 7 }, (_, index) => looking(index < missing ? tooFew : undefined)),
  ...{ refusals: [], troubles: [], working: 0, again: 0, changed: async () => {}, stop: () => {} },
})
const shortfall = { code: 'agreement_shortfall', message: '1 of 7 workers had a value', need: 5, got: 1, judgements: {}, left: [] } as const

test('a run that is refused names the source that more than f workers missed, and what helps', () => {
  expect(whyRefused({ ...shortfall, left: [] }, asked(6), 2, false)).toEqual({
    code: 'agreement_shortfall',
    reason: '1 of 7 workers had a value. Kraken gave nothing to 6 of 7 workers: api.kraken.com answered 429.',
    remedy: expect.stringContaining('more sources'),
  })
  expect(whyRefused({ ...shortfall, left: [] }, asked(2), 2, false).reason).toBe('1 of 7 workers had a value')
})

test('what members met who were asked again and again is said as well, unless only as many met it as may lie', () => {
  const noBlock = new Fault('block_missing', 'Far chain has no block 0.', { remedy: '', retry: true })
  const trouble = (count: number) => ({ ...asked(0), answers: [], again: 7, troubles: Array.from({ length: count }, () => noBlock) })
  expect(whyRefused({ ...shortfall, left: [] }, trouble(3), 2, false).reason).toMatch(
    /had a value\. Far chain has no block 0\. Of the others, 7 failed/,
  )
  expect(whyRefused({ ...shortfall, left: [] }, trouble(2), 2, false).reason).not.toMatch(/no block/)
})
