import { expect, test } from 'vitest'
import { shippedTemplate } from '@/app/_editor/template-form/template.fixture'
import { templateCard } from './template-cards'

test('the card of a template that a user added has no group, and names the bricks that read and act', () => {
  expect(templateCard('ours', shippedTemplate('dex-best-route'))).toEqual({ icon: 'blocks', reads: 'HTTP fetch', action: 'Feed write' })
  expect(templateCard('ours', shippedTemplate('large-transfer'))).toEqual({ icon: 'bell', reads: 'Chain event', action: 'Notify' })
})
