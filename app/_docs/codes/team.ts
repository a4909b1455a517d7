import type { CodeGroup } from './entry'

/** What an installation with accounts refuses. */
export const teamCodes: CodeGroup = {
  id: 'team',
  title: 'Accounts and roles',
  text: 'These come only where an installation has an access token, or is asked for accounts without one.',
  codes: {
    token_missing: {
      title: 'Nobody has signed in',
      cause: 'The server was started with an access token, and serves no strangers.',
      remedy: 'Sign in, or send an API token as a Bearer.',
    },
    token_wrong: {
      title: 'The token or the session is not good',
      cause: 'It is mistyped, has expired or was ended, or the server has another access token now.',
      remedy: 'Sign in again, or make a new API token on the page Team.',
    },
    role_missing: {
      title: 'Your role does not allow this',
      cause: 'It takes a higher role in the installation or for this workflow, or more than a read-only link or token.',
      remedy: 'Ask an admin of the installation or of the workflow.',
    },
    replies_withheld: {
      title: 'Fetched with somebody’s secret',
      cause: 'Evidence and events of a deployment that uses secrets are for its owner and for admins.',
      remedy: 'Sign in as its owner under Settings, or ask to be made an admin of its workflow.',
    },
    account_missing: {
      title: 'This takes a member’s session',
      cause: 'Name, wallet and API tokens belong to a person, and no token may change them.',
      remedy: 'Sign in with your wallet or a sign-in link.',
    },
    wallet_unknown: {
      title: 'No member has this wallet',
      cause: 'The signature is good, and nobody has linked that account.',
      remedy: 'Choose another account, or ask an admin for a sign-in link. On the machine itself, phat admin gives one.',
    },
    wallet_taken: {
      title: 'Another member has this wallet',
      cause: 'One account of a wallet signs in one member.',
      remedy: 'Choose another account, or unlink it there first.',
    },
    name_taken: {
      title: 'Somebody has this name',
      cause: 'The audit log tells people by their names, so no two are alike.',
      remedy: 'Add a surname or an initial. For a member who cannot sign in, make a sign-in link.',
    },
    link_over: {
      title: 'The link opens nothing',
      cause: 'It has expired, was revoked or cut short, or its maker was removed. An invitation works once.',
      remedy: 'Ask who sent it for a new one.',
    },
    last_admin: {
      title: 'You are the only admin',
      cause: 'Without you no member could manage the team, or the workflow.',
      remedy: 'Make somebody else an admin first.',
    },
    member_unknown: { title: 'No such member', cause: 'Nobody has this id, or has it any more.', remedy: 'Look at the page Team.' },
    pass_unknown: {
      title: 'No such session, token or link',
      cause: 'None has this id; those that have expired are forgotten.',
      remedy: 'Look at the page Team.',
    },
    no_team: {
      title: 'There are no accounts here',
      cause: 'Without an access token the installation serves one person on its own machine.',
      remedy: 'Start it with PHAT_ACCESS_TOKEN set.',
    },
  },
}
