import { expect, test } from 'vitest'
import { itemsOfEffects } from './effect-items'

const bundle = { content: { plan: { steps: [{ id: 'mail' }, { id: 'receipt', after: 'pay' }] } } }

test.each([
  ['a schedule’s message', 'schedule', { step: 'mail' }, false, []],
  ['the message of a schedule’s last run', 'schedule', { step: 'mail' }, true, [900_000]],
  ['a schedule’s message after a write', 'schedule', { step: 'receipt' }, false, [900_001]],
  ['a webhook’s message', 'message', { step: 'mail' }, false, [900_000]],
  ['a form’s message', 'form', { step: 'mail' }, false, [900_000]],
  ['a message that is still retried', 'message', { step: 'mail', status: 'pending' }, true, []],
])('the slots of the items that %s opens', (_, kind, effect, isLastWrite, slots) => {
  const results = { effects: [{ status: 'failed', ...effect }], events: [] }
  const { openItems = [], itemScope } = itemsOfEffects({ run: { kind }, bundle }, results, isLastWrite)
  expect([openItems.map(({ slot }) => slot), itemScope]).toEqual([slots, slots.length > 0 ? 'none' : undefined])
})

test('an item’s cause is the code of its own step’s last failure', () => {
  const failed = (node, code) => ({ type: 'effect.failed', data: { node, code } })
  const events = [failed('mail', 'effect_unreachable'), failed('mail', 'effect_rejected'), failed('receipt', 'write_result_unknown')]
  const effects = ['mail', 'receipt'].map((step) => ({ step, status: 'failed' }))
  const { openItems } = itemsOfEffects({ run: { kind: 'message' }, bundle }, { effects, events })
  expect(openItems.map(({ cause }) => cause)).toEqual(['effect_rejected', 'write_result_unknown'])
})
