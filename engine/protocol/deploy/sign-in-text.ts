// The API client bundles this module, so it must import no library.
import { formatTime } from './format-time'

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

/** The text of a sign-in from version 2 on. */
export const signInText = (version: keyof typeof SIGN_IN_VERSIONS, address: string, instance: string, expiryMs: number): string =>
  [
    ...SIGN_IN_VERSIONS[version].lines,
    `Signed in until: ${formatTime(expiryMs)}`,
    `Account: ${address}`,
    '',
    `Installation: ${instance}`,
  ].join('\n')
