import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { Run } from '@/app/_schemas'
import { emptyRunView } from '@/engine/core'
import { EffectsPanel } from './effects-panel'

const row: Run['effects'][number] = {
  step: 'tell',
  status: 'pending',
  tries: 2,
  worker: null,
  detail: 'hooks.example.com answered 503.',
  remedy: '',
  nextAttemptMs: Date.UTC(2026, 0, 1, 12),
  updatedMs: 0,
}
const render = (effects: Run['effects']) =>
  renderToStaticMarkup(
    <EffectsPanel view={emptyRunView} run={{ id: '0x01', owner: '0x02', role: 'admin', dueMs: 0, signed: null, bundle: '{}', effects }} />,
  )

test('an effect that is being retried shows its error, its attempts and the next one', () => {
  const html = render([row])
  for (const text of ['tell', 'retrying', 'hooks.example.com answered 503.', '2 attempts failed', 'Next attempt: 2026-01-01 12:00:00 UTC'])
    expect(html).toContain(text)
})

test('an effect that is done names its worker, and no next attempt', () => {
  const html = render([{ ...row, status: 'done', worker: '0xabc', detail: 'Sent to hooks.example.com.', nextAttemptMs: null }])
  for (const line of ['Sent to hooks.example.com.', 'By 0xabc · 2 attempts failed']) expect(html).toContain(`>${line}<`)
  expect(html).not.toContain('Next attempt')
})

test('a run without effects has no such panel', () => {
  expect(render([])).toBe('')
})
