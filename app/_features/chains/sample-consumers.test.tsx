import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { SampleConsumers } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { ConsumerRows } from './sample-consumers'

const at = (digit: number) => `0x${String(digit).repeat(40)}` as const
const counts = { isFailing: false, requestCount: 2, answerCount: 1 }
const consumers: SampleConsumers = {
  upkeep: { address: at(1), isDue: true, dueCount: 2, performCount: 1 },
  functions: { address: at(2), ...counts, price: '1999.25', response: '0x01', error: null },
  anyApi: { address: at(3), operator: at(6), ...counts, price: '0' },
  vrf: { address: at(4), ...counts, words: ['11', '22'] },
  cre: { address: at(5), reportCount: 1, price: null, report: '0xabcd' },
  payout: { address: at(7), payoutCount: 2 },
  routers: [],
}

function render(digit: number, change: Partial<SampleConsumers> = {}): string {
  const chain = { id: 'eip155:31337', samples: [{ name: 'Sample', address: at(digit), abi: [] }] }
  return renderToStaticMarkup(
    <TooltipProvider>
      <ConsumerRows chain={chain} consumers={{ ...consumers, ...change }} />
    </TooltipProvider>,
  )
}

test.each([
  [1, /Due\. Became due 2 times, performed once\..*Make upkeep due/],
  [2, /1 of 2 answered.*Last price.*1999\.25.*Send sample request.*Callback reverts/],
  [3, /Operator.*Last price.*>0</],
  [4, /Last words.*11\n22/],
  [5, /1 report.*Last report.*0xabcd/],
  [7, /payout\(\) was called 2 times/],
])('only the listed sample %i is shown, with its last result', (digit, expected) => {
  expect(render(digit)).toMatch(expected)
  expect(render(digit).match(/<section/g)).toHaveLength(1)
})

test('an error answer is shown instead of a price', () => {
  const html = render(2, { functions: { ...consumers.functions, error: 'Unknown symbol' } })
  expect(html).toMatch(/Last error.*Unknown symbol/)
  expect(html).not.toContain('Last price')
})

test('the Functions sample uses the newest router, and says what to do if there is none', () => {
  expect(render(2)).toContain('Deploy a workflow that answers Functions requests')
  const html = render(2, { routers: [{ address: at(7), deployment: { id: `0x${'8'.repeat(64)}`, name: 'Prices' } }] })
  expect(html).toMatch(new RegExp(`Prices.*value="${at(7)}"`))
  expect(html).not.toContain('aria-disabled')
})
