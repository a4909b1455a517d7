import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { ChainInfo } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { SamplesCard } from './samples-card'

const token = {
  name: 'Sample token',
  address: `0x${'1'.repeat(40)}` as const,
  abi: ['event Transfer(address from, address to, uint256 value)'],
}

function render(isFoldable: boolean): string {
  const chain = { id: 'eip155:31337', samples: [token] } as ChainInfo
  return renderToStaticMarkup(
    <TooltipProvider>
      <SamplesCard chain={chain} isFoldable={isFoldable} />
    </TooltipProvider>,
  )
}

test('a foldable card starts without its forms', () => {
  expect(render(true)).toMatch(/aria-expanded="false".*Show samples/)
  expect(render(true)).not.toContain('<form')
})

test('any other card shows its forms at once', () => {
  expect(render(false)).toContain('Emit Transfer')
  expect(render(false)).not.toContain('aria-expanded')
})
