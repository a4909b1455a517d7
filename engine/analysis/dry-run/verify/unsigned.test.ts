import { expect, test } from 'vitest'
import { checkUnsigned } from './unsigned'

test.each([
  ['nothing_due', 'summary', true],
  ['delivered', 'summary', false],
  ['failed', 'summary', false],
  ['nothing_due', undefined, false],
])('whether a file may state %s for a write without a report, whose outcome port is %s', (kind, outcomePort, isValid) => {
  const content = { plan: { steps: [{ id: 'tell', kind: 'effect', after: 'pay' }] }, settlements: [{ node: 'pay', outcomePort }] }
  const evidence = { reports: [], unsigned: { writes: [{ node: 'pay', result: { kind, reason: '' }, effects: [] }] } }
  const check = () => checkUnsigned({ evidence, bundle: { content } })
  if (isValid) expect(check()).toContain('pay')
  else expect(check).toThrow('exactly these writes: none')
})
