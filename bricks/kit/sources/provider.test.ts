import { expect, it } from 'vitest'
import { providerOf } from './provider'

it.each([
  ['https://api.coinbase.com/a', 'https://API.exchange.coinbase.com.:8443/b', true],
  ['https://a.bank.co.uk/', 'https://b.bank.co.uk/', true],
  ['https://bank.co.uk/', 'https://other.co.uk/', false],
  ['http://203.0.113.1:1/', 'http://203.0.113.1:2/', true],
  ['http://203.0.113.1/', 'http://198.51.113.1/', false],
  ['http://127.0.0.1:4001/a', 'http://localhost:4001/b', true],
  ['http://127.0.0.1:4001/', 'http://127.0.0.1:4002/', false],
  ['http://[::1]:4001/', 'http://[::1]:4002/', false],
  ['https://market.demo.invalid/kraken/a', 'https://market.demo.invalid/okx/a', false],
])('%s and %s have one provider: %s', (a, b, isSame) => {
  expect(providerOf(a) === providerOf(b)).toBe(isSame)
})
