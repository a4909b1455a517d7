import type { CodeGroup } from './entry'

/** Authentication and authorisation errors. */
export const teamCodes: CodeGroup = {
  id: 'team',
  title: 'Accounts and roles',
  text: 'These errors occur only on an installation with an access token, or when you use account features without one.',
  codes: {
    token_missing: {
      title: 'Authentication required',
      cause: 'The server was started with an access token, so it rejects anonymous requests.',
      remedy: 'Sign in, or send an API token as a Bearer token.',
    },
    token_wrong: {
      title: 'Invalid token or session',
      cause: 'The token or session is mistyped, expired or revoked, or the server’s access token has changed.',
      remedy: 'Sign in again, or create a new API token on the Team page.',
    },
    role_missing: {
      title: 'Permission denied',
      cause: 'The action requires a higher role in the installation or the workflow, or you are using a read-only link or token.',
      remedy: 'Ask an admin of the installation or of the workflow for access.',
    },
    replies_withheld: {
      title: 'The responses were fetched with a secret',
      cause: 'Only the owner and admins can see the evidence and events of a deployment that uses secrets.',
      remedy: 'Sign in as its owner under Settings, or ask to be made an admin of its workflow.',
    },
    account_missing: {
      title: 'A member’s session is required',
      cause:
        'A member’s name, wallet and API tokens can be changed only while that member is signed in, not with an API token or the access token.',
      remedy: 'Sign in with your wallet or a sign-in link.',
    },
    wallet_unknown: {
      title: 'The wallet is not linked to a member',
      cause: 'The signature is valid, but no member has linked this account.',
      remedy: 'Choose another account, or ask an admin for a sign-in link. On the server, phat admin creates one.',
    },
    wallet_taken: {
      title: 'The wallet is linked to another member',
      cause: 'A wallet account can be linked to only one member.',
      remedy: 'Choose another account, or unlink this one from the other member first.',
    },
    name_taken: {
      title: 'The name is already taken',
      cause: 'Names must be unique, because the audit log identifies members by name.',
      remedy: 'Add a surname or an initial. If an existing member cannot sign in, create a sign-in link for them.',
    },
    link_over: {
      title: 'Invalid or expired link',
      cause:
        'The link has expired, was revoked or is truncated. A link also stops working if the member who created it is removed. An invitation works only once.',
      remedy: 'Ask the sender for a new link.',
    },
    last_admin: {
      title: 'You are the only admin',
      cause: 'Without you, no member could manage the team or the workflow.',
      remedy: 'Make another member an admin first.',
    },
    member_unknown: {
      title: 'Member not found',
      cause: 'No member has this id. The member may have been removed.',
      remedy: 'Check the list of members on the Team page.',
    },
    pass_unknown: {
      title: 'Session, token or link not found',
      cause: 'No session, token or link has this id. Expired ones are deleted.',
      remedy: 'Check the lists on the Team page.',
    },
    no_team: {
      title: 'Accounts are not enabled',
      cause: 'Without an access token, the installation serves a single user on its own machine.',
      remedy: 'Set PHAT_ACCESS_TOKEN, and restart.',
    },
  },
}
