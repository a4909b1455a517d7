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
  const { openItems = [], itemScope } = itemsOfEffects({ run: { kind }, bundle }, [{ status: 'failed', ...effect }], isLastWrite)
  expect([openItems.map(({ slot }) => slot), itemScope]).toEqual([slots, slots.length > 0 ? 'none' : undefined])
})
