import { createSiweMessage } from 'viem/siwe'

/** The chain that an EIP-4361 text names if the wallet’s is unknown. A key’s signature is valid on every chain. */
const DEFAULT_CHAIN_ID = 1
const PLACEHOLDER_DOMAIN = 'localhost'

interface SiweFields {
  /** An origin that matches `SITE_PATTERN`. */
  site: string
  address: `0x${string}`
  /** The wallet’s current chain. Phantom refuses a text that names another. */
  chainId?: number | undefined
  /** One line of ASCII. */
  statement: string
  /** At least eight letters or digits. */
  nonce: string
  issuedMs: number
  expiryMs: number
}

/** Whether an address is an Ethereum account’s. */
export const isEthereumAddress = (address: string): address is `0x${string}` => /^0x[0-9a-fA-F]{40}$/.test(address)

/**
 * Builds a Sign-In with Ethereum text (EIP-4361), whose site a wallet compares with the page that asks for the signature. MetaMask shows a
 * text that it cannot parse without that check. The domain has no scheme, because a server behind a proxy may not know its own.
 */
export function siweText({ site, address, chainId = DEFAULT_CHAIN_ID, statement, nonce, issuedMs, expiryMs }: SiweFields): string {
  const text = createSiweMessage({
    domain: PLACEHOLDER_DOMAIN,
    address,
    statement,
    uri: site,
    version: '1',
    chainId,
    nonce,
    issuedAt: new Date(issuedMs),
    expirationTime: new Date(expiryMs),
  })
  // viem refuses some domains that the standard and wallets accept, such as `phat:3000` and `[::1]`. The text starts with its domain.
  return site.replace(/^https?:\/\//, '') + text.slice(PLACEHOLDER_DOMAIN.length)
}
