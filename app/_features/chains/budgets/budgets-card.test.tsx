import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { BudgetTables } from './budgets-card'

const chain = { id: 'eip155:1', symbol: 'ETH', coinUsd: null }
const spenders = [{ deployment: `0x${'a'.repeat(64)}` as const, name: 'Feed', owner: `0x${'1'.repeat(40)}`, wei: '3000000000000000' }]

const render = (spentWei: string) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <BudgetTables chain={chain} budgets={{ budgets: [], spentWei, spenders }} onEdit={vi.fn()} />
    </TooltipProvider>,
  )

test('today’s spending accounts for what the listed deployments did not spend', () => {
  expect(render('4600000000000000')).toContain('The other 0.00160 ETH paid for')
  expect(render('3000000000000000')).not.toContain('The other')
})
