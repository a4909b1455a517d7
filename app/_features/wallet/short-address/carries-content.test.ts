import { expect, it } from 'vitest'
import { carriesContent } from './carries-content'

it.each([
  '/s#v1.abc',
  '/s/bafkreiabc',
  '/templates/eth-usd-demo?pair=BTC%2FUSD',
  '/w/new?template=eth-usd-demo&form=pair%3DBTC',
  '/login?next=%2Fs#v1.abc',
  '/login?next=%2Ftemplates%2Fa%3Fpair%3DBTC',
  '/join#secret',
])('%s is not for a wallet’s popup', (address) => expect(carriesContent(address)).toBe(true))

it.each([
  '/',
  '/s',
  '/open',
  '/link#secret',
  '/settings#secrets',
  '/templates/a',
  '/w/new?template=a',
  '/login?next=%2Fworkflows',
  '/login?next=//',
])('%s is an ordinary address', (address) => expect(carriesContent(address)).toBe(false))

it.each(['//other.example/s/a', '/\\other.example/templates/a?b', '//'])('%s is not an address of the app', (address) =>
  expect(carriesContent(address)).toBe(false),
)
