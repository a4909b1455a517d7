import { expect, test } from 'vitest'
import { signInText } from './sign-in-text'

const ETHEREUM = '0xa0cf798816d4b9b9866b5330eea46a18382f251e'
const POLKADOT = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
const ISSUED_MS = Date.UTC(2027, 0, 5, 12)
const textOf = (address: string, origin: string) =>
  signInText({ version: 3, address, site: { origin, issuedMs: ISSUED_MS } }, 'here', ISSUED_MS + 900_000)

// Clients and servers of different releases build these texts separately, so an update of viem must not change them.
test('an Ethereum account’s text follows EIP-4361', () => {
  expect(textOf(ETHEREUM, 'https://oracle.example:8443')).toBe(`oracle.example:8443 wants you to sign in with your Ethereum account:
0xA0Cf798816D4b9b9866b5330EEa46a18382f251e

Phat Bricks: sign in, to manage your secrets and runs. Runs may be cancelled, and their reports sent again. It deploys nothing and moves no funds. Installation: here

URI: https://oracle.example:8443
Version: 1
Chain ID: 1
Nonce: 1799150400000
Issued At: 2027-01-05T12:00:00.000Z
Expiration Time: 2027-01-05T12:15:00.000Z`)
})

test('a Polkadot account’s text names the site in its second line', () => {
  expect(textOf(POLKADOT, 'https://oracle.example')).toBe(`Phat Bricks: sign in, to manage your secrets and runs
Sign this only at: https://oracle.example
Runs may be cancelled, and their reports sent again.
It deploys nothing and moves no funds.
Signed in until: 2027-01-05 12:15 UTC
Account: ${POLKADOT}

Installation: here`)
})

test.each(['phat:3000', '[::1]:3000', 'my_host.lan', 'oracle.example.'])(
  'the domain %s, which viem refuses, gets an EIP-4361 text',
  (host) => {
    expect(textOf(ETHEREUM, `http://${host}`).split('\n')[0]).toBe(`${host} wants you to sign in with your Ethereum account:`)
  },
)
