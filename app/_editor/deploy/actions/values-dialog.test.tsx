import { expect, test, vi } from 'vitest'
import { firstResultOf } from '../hook.fixture'
import { ValuesForm } from './values-dialog'

const findForm = (node) => (node?.type === 'form' ? node : [node?.props?.children ?? []].flat().map(findForm).find(Boolean))

test.each([
  ['a small change', '101', 1],
  ['a large change, which must be confirmed first', '10100', 0],
  ['no number', 'ten', 0],
])('only a plausible value is signed at once: %s', (_, value, signed) => {
  const onConfirm = vi.fn()
  const field = { name: 'nav', type: 'decimal' }
  const dialog = firstResultOf(() => ValuesForm({ fields: [field], current: { nav: '100' }, unsent: [{ ...field, value }], onConfirm }))
  findForm(dialog).props.onSubmit({ preventDefault() {} })
  expect(onConfirm).toHaveBeenCalledTimes(signed)
})

test.each([
  ['0x2105', '8453', 'Signed as 8453.'],
  ['104.50', '104.50', undefined],
])('signs %s as %s, and says so if they differ', (typed, value, help) => {
  const onConfirm = vi.fn()
  const field = { name: 'nav', type: 'decimal' }
  const form = findForm(firstResultOf(() => ValuesForm({ fields: [field], unsent: [{ ...field, value: typed }], onConfirm })))
  expect(form.props.children[0][0].props.help).toBe(help)
  form.props.onSubmit({ preventDefault() {} })
  expect(onConfirm).toHaveBeenCalledWith([{ ...field, value }])
})
