import { expect, test, vi } from 'vitest'
import { firstResultOf } from '../hook.fixture'
import { ValuesDialog } from './values-dialog'

const findForm = (node) => (node?.type === 'form' ? node : [node?.props?.children ?? []].flat().map(findForm).find(Boolean))

test.each([
  ['a small change', '101', 1],
  ['a large change, which must be confirmed first', '10100', 0],
  ['no number', 'ten', 0],
])('only a plausible value is signed at once: %s', (_, value, signed) => {
  const onConfirm = vi.fn()
  const field = { name: 'nav', type: 'decimal' }
  const dialog = firstResultOf(() => ValuesDialog({ fields: [field], current: { nav: '100' }, unsent: [{ ...field, value }], onConfirm }))
  findForm(dialog).props.onSubmit({ preventDefault() {} })
  expect(onConfirm).toHaveBeenCalledTimes(signed)
})
