import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { PoolCard } from './pool-card'

const url = 'https://example.com'
const address = `0x${'d4'.repeat(20)}` as const
const render = (bondWei: string) =>
  renderToStaticMarkup(
    <PoolCard url={url} chains={[]} pool={{ chain: 'eip155:8453', chainName: 'Base', symbol: 'ETH', address, bondWei }} />,
  )

test('it names the pool’s chain and whole address, the command that joins it, and links to what a bond does not prove', () => {
  const html = render('1')
  for (const text of [
    'Base (eip155:8453)',
    address,
    'npx --no-install phat node join-pool',
    url,
    'What a bond does not prove',
    '/docs/open-pool#what-a-bond-does-not-prove',
  ])
    expect(html).toContain(text)
})

test.each([
  ['1000000000000000000', '1'],
  ['1000000000000000000000', '1,000'],
  ['1234560000000000000', '1.23456'],
  ['1', '0.000000000000000001'],
])('a bond of %s wei is shown exactly', (wei, shown) => {
  expect(render(wei)).toContain(`>${shown}\u00a0ETH<`)
})

test('without a pool it names the setting, and offers no command', () => {
  const html = renderToStaticMarkup(<PoolCard url={url} chains={[]} pool={null} />)
  expect(html).toContain('PHAT_POOL')
  expect(html).not.toContain('join-pool')
})
