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

test('the card shows the full webhook URL and the sender’s setup steps', () => {
  const html = render({ sender: { name: 'TradingView', setup: 'TradingView signs nothing.', suffix: '?secret=WORD' } })
  for (const text of [`https://phat.example${path}?secret=WORD`, 'TradingView signs nothing.', texts.from('TradingView'), texts.test])
    expect(html).toContain(text)
  expect(html).not.toContain(texts.open)
})

test('the card warns of a loopback URL, and offers no test if only the sender can sign', () => {
  expect(render({}, 'http://127.0.0.1:3000')).toContain('/docs/team')
  expect(render({ testable: false })).not.toContain(texts.test)
})

test('each message says what became of it, why, and what helps', () => {
  const message: ReceivedMessage = { outcome: 'started', code: '', reason: '', remedy: '', runId: id, times: 1, isTest: true, atMs: 0 }
  const refused = { ...message, outcome: 'refused', code: 'webhook_signature', reason: 'It is not signed so.', remedy: 'Sign it.' } as const
  const html = renderToStaticMarkup(<MessageTable messages={[message, { ...refused, runId: null, times: 1_200, isTest: false }]} />)
  for (const text of [`/runs/${id}`, texts.last.isTest, 'It is not signed so.', 'Sign it.', 'webhook_signature', '1,200 times'])
    expect(html).toContain(text)
})

test.each(['unwritten', 'older'] as const)('the list of messages says when %s entries are missing', (reason) => {
  expect(renderToStaticMarkup(<MessageTable messages={[]} missing={[reason]} />)).toContain(texts.last.missing[reason])
  expect(renderToStaticMarkup(<MessageTable messages={[]} />)).not.toContain(texts.last.missing[reason])
})
