import { expect, test } from 'vitest'
import { requireManualStart } from './manual-run'

test.each([
  ['paydays', /extra payment/],
  ['draws', /redraw/],
])('a schedule with %s cannot be run manually', async (scheduledOnly, message) => {
  const known = { find: async () => ({ deployment: { status: 'running' }, trigger: { scheduledOnly } }) }
  await expect(requireManualStart({ known }, {})).rejects.toThrow(message)
})
