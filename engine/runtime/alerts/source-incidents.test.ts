import { expect, test } from 'vitest'
import priceOracle from '../../../bricks/price-oracle'
import { findLostSources } from '../../protocol/health/sources/lost-sources'
import { listSources, sourceStepsOf } from '../../protocol/health/sources/source-plan'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import { lostSourceIncident } from './source-incidents'

const catalogue = catalogueOf([priceOracle])

test.each([
  [2, { title: 'Leave Kraken out', node: 'oracle', settings: { sources: ['coinbase', 'bitstamp'] } }],
  [3, null],
])('a lost exchange can be left out only if the others reach the minimum of %i', (minSources, mend) => {
  const settings = priceOracle.config.parse({ pair: 'ETH/USD', sources: ['coinbase', 'kraken', 'bitstamp'], minSources })
  const config = JSON.parse(JSON.stringify(settings))
  const step: BundleStep = { id: 'oracle', brick: 'price-oracle', version: 3, kind: 'observe', part: 'head', config, inputs: {} }
  const content = { plan: { steps: [step] } }
  const streak = { subject: 'oracle kraken', lostSinceMs: 0, pending: null, failure: { code: 'source_error' }, message: null, bundleId: '' }
  const lost = findLostSources(listSources(sourceStepsOf(content, catalogue)), [streak])
  expect(lost.map((one) => lostSourceIncident('0x01', one, content, catalogue).mend)).toEqual([mend])
})
