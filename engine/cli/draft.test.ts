import { expect, it } from 'vitest'
import { bricks } from '../../bricks'
import { catalogueOf } from '../compile/catalogue'
import { drafted } from '../draft/job/try-job.fixture'
import { doesNothing, isFile } from './draft'

it.each(['/alert ETH 5000', '/alert@bot ETH/USD 5000.50', 'tell slack when ETH is above 3000'])('takes “%s” as a sentence', (given) => {
  expect(isFile(given)).toBe(false)
})

it.each(['/missing', './missing', '/my jobs/feed.json', '/tmp/my job', 'feed.toml'])('takes “%s” as a file', (given) => {
  expect(isFile(given)).toBe(true)
})

it('finds a draft that writes and sends nothing', () => {
  const idle = (type: string) =>
    doesNothing(drafted({ nodes: [{ name: 'Step', type: `n8n-nodes-base.${type}`, parameters: { text: 'Hi' } }] }), catalogueOf(bricks))
  expect([idle('manualTrigger'), idle('slack')]).toEqual([true, false])
})
