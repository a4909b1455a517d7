import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { Deployment, ReceivedMessage } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { MessageTable } from './last-messages'
import { AddressCard } from './message-card'
import { messageTexts as texts } from './message-texts'

const id = `0x${'1'.repeat(64)}` as const
const path = `/api/v1/deployments/${id}/hook`
const render = (hook: Partial<NonNullable<Deployment['hook']>>, origin = 'https://phat.example') =>
  renderToStaticMarkup(
    <TooltipProvider>
      <AddressCard
        deployment={{ id, owner: `0x${'ab'.repeat(20)}` }}
        hook={{ path, example: `curl '${path}'`, sender: null, testable: true, ...hook }}
        origin={origin}
      />
    </TooltipProvider>,
  )

test('the address is whole, as the sender is given it, with what to do there', () => {
  const html = render({ sender: { name: 'TradingView', setup: 'TradingView signs nothing.', suffix: '?secret=WORD' } })
  for (const text of [`https://phat.example${path}?secret=WORD`, 'TradingView signs nothing.', texts.from('TradingView'), texts.test])
    expect(html).toContain(text)
  expect(html).not.toContain(texts.open)
})

test('on this machine it says that others do not reach it; where only the sender signs, no test is offered', () => {
  expect(render({}, 'http://127.0.0.1:3000')).toContain('/docs/install#allow-remote-access')
  expect(render({ testable: false })).not.toContain(texts.test)
})

test('each message says what became of it, why, and what helps', () => {
  const message: ReceivedMessage = { outcome: 'started', code: '', reason: '', remedy: '', runId: id, times: 1, isTest: true, atMs: 0 }
  const refused = { ...message, outcome: 'refused', code: 'webhook_signature', reason: 'It is not signed so.', remedy: 'Sign it.' } as const
  const html = renderToStaticMarkup(<MessageTable messages={[message, { ...refused, runId: null, times: 1_200, isTest: false }]} />)
  for (const text of [`/runs/${id}`, texts.last.isTest, 'It is not signed so.', 'Sign it.', 'webhook_signature', '1,200 times'])
    expect(html).toContain(text)
})
