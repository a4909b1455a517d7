import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { WebhookLimitSection } from './webhook-limit-section'

test('the deploy sheet shows the warning about a webhook’s limit, and no section without it', () => {
  const render = (code: string) =>
    renderToStaticMarkup(<WebhookLimitSection warnings={[{ code, message: 'Only 600.', remedy: 'Raise it.' }]} />)
  expect(render('webhook_limit_capped')).toMatch(/Only 600\..*Raise it\./)
  expect(render('over_limit')).toBe('')
})
