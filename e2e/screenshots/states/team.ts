import { expect, open } from '../shared-steps'
import type { Stage, State } from '../state'

const HOUR_MS = 3_600_000
const atMs = Date.now() - HOUR_MS
const ada = {
  id: 'ada00000',
  name: 'Ada Lovelace',
  role: 'admin',
  address: '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY',
  createdMs: atMs,
}
const vic = { id: 'vic00000', name: 'Vic', role: 'viewer', address: null, createdMs: atMs }
const pass = {
  id: 'pass0000',
  holder: ada.name,
  maker: ada.name,
  role: null,
  subject: null,
  current: false,
  usedMs: atMs,
  expiresMs: atMs + 100 * HOUR_MS,
}
const entry = { atMs, via: 'Firefox on Linux', title: 'Edit workflow', subject: null, name: 'ETH/USD', detail: '', refusal: null, times: 1 }
const names: Record<string, string> = { session: 'Firefox on Linux', token: 'Nightly', invitation: 'Grace', link: 'ETH/USD' }

const replies: Record<string, (kind: string) => object> = {
  session: () => ({ kind: 'member', role: 'admin', member: ada }),
  'session/invitation': () => ({ name: 'Grace', role: 'editor', maker: ada.name, isNew: true }),
  members: () => ({ members: [ada, vic] }),
  passes: (kind) => ({ passes: [{ ...pass, kind, name: names[kind] }], cursor: null }),
  audit: () => ({
    entries: [
      { ...entry, id: '1', who: ada.name, detail: 'up to revision 12', times: 9 },
      { ...entry, id: '2', who: vic.name, refusal: 'role_missing' },
    ],
    cursor: null,
  }),
}

/** A page as an admin of a team sees it. The responses are mocked, because the installation has a single user. */
const inTeam =
  (address: string, shown: string) =>
  async ({ page }: Stage) => {
    for (const [path, reply] of Object.entries(replies))
      await page.route(
        ({ pathname }) => pathname.endsWith(`/api/v1/${path}`),
        (route) => route.fulfill({ json: reply(new URL(route.request().url()).searchParams.get('kind') ?? '') }),
      )
    await page.goto(address)
    await expect(page.getByText(shown).first()).toBeVisible()
  }

/** Accounts, invitations, access links and deleted workflows. */
export const teamStates: readonly State[] = [
  { name: 'team-single-user', steps: ({ page }) => open(page, '/team') },
  { name: 'team-members', steps: inTeam('/team', 'Grace') },
  { name: 'team-account', steps: inTeam('/team?tab=account', 'Nightly') },
  { name: 'team-access', steps: inTeam('/team?tab=access', 'Nightly') },
  { name: 'team-log', steps: inTeam('/team?tab=log', 'Denied') },
  { name: 'team-join', steps: inTeam('/join#0', 'Join the team') },
  { name: 'team-link-invalid', steps: inTeam('/link#0', 'This link is not valid') },
  { name: 'workflows-deleted', steps: ({ page }) => open(page, '/workflows/deleted') },
]
