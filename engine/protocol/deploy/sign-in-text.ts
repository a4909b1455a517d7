// The API client bundles this module, so it must import no library but `viem/siwe`.
import { formatTime } from './format-time'
import { isEthereumAddress, siweText } from './siwe-text'

const NO_FUNDS = 'It deploys nothing and moves no funds.'

/** Each version of the text, with the lines that tell the owner what it allows. */
export const SIGN_IN_VERSIONS = {
  2: { scope: 'secrets', lines: ['Phat Bricks: sign in, to manage your secrets', NO_FUNDS] },
  3: {
    scope: 'runs',
    lines: ['Phat Bricks: sign in, to manage your secrets and runs', 'Runs may be cancelled, and their reports sent again.', NO_FUNDS],
  },
  4: {
    scope: 'publishing',
    lines: [
      'Phat Bricks: sign in, to manage your secrets, runs and publishing',
      'Runs may be cancelled, and their reports sent again.',
      'Evidence and bundles may be made public, with your storage credits.',
      'It deploys nothing and moves no other funds.',
    ],
  },
  5: {
    scope: 'status_pages',
    lines: [
      'Phat Bricks: sign in, to manage your secrets, runs and publishing',
      'Runs may be cancelled, and their reports sent again.',
      'Evidence and bundles may be made public, with your storage credits.',
      'Public status pages may be published and revoked.',
      'It deploys nothing and moves no other funds.',
    ],
  },
} as const

interface SignInText {
  version: keyof typeof SIGN_IN_VERSIONS
  address: string
  site?: { origin: string; issuedMs: number; chainId?: number } | undefined
}

/** The text of a sign-in from version 2 on. With a site, an Ethereum account’s text follows EIP-4361. */
export function signInText({ version, address, site }: SignInText, instance: string, expiryMs: number): string {
  const [title, ...permissions] = SIGN_IN_VERSIONS[version].lines
  if (site && isEthereumAddress(address)) {
    const { origin, issuedMs, chainId } = site
    const statement = [`${title}.`, ...permissions, `Installation: ${instance}`].join(' ')
    // The standard requires a nonce. An owner’s signature is valid until it expires, so this one only tells texts apart.
    const nonce = String(issuedMs).padStart(8, '0')
    return siweText({ site: origin, address, chainId, statement, nonce, issuedMs, expiryMs })
  }
  return [
    title,
    ...(site ? [`Sign this only at: ${site.origin}`] : []),
    ...permissions,
    `Signed in until: ${formatTime(expiryMs)}`,
    `Account: ${address}`,
    '',
    `Installation: ${instance}`,
  ].join('\n')
}
