import { uiTexts } from '../texts'

/** A link of the navigation. `pages` are the pages that it groups, and `words` are extra keywords for the command palette. */
export interface NavEntry {
  href: string
  label: string
  pages?: readonly NavEntry[]
  words?: string
  isSimulated?: boolean
}

/** The entry that groups what deployments run on. It opens its first page. */
export const networkEntry = {
  href: '/chain',
  label: uiTexts.nav.network,
  pages: [
    { href: '/chain', label: uiTexts.nav.chains, words: 'network' },
    { href: '/operators', label: uiTexts.nav.operators, words: 'network nodes' },
    { href: '/network', label: uiTexts.nav.simulator, words: 'network workers providers', isSimulated: true },
  ],
} satisfies NavEntry

/** The entries that the top bar shows by name, in order. */
export const mainEntries: readonly NavEntry[] = [
  { href: '/', label: uiTexts.nav.workflows },
  { href: '/templates', label: uiTexts.nav.templates },
  { href: '/deployments', label: uiTexts.nav.deployments },
  { href: '/runs', label: uiTexts.nav.runs },
  networkEntry,
]

/** The entries that the top bar shows as icons. */
export const iconEntries = [
  { href: '/docs', label: uiTexts.nav.docs },
  { href: '/settings', label: uiTexts.nav.settings },
] as const

/** The pages that the command palette can open. */
export const paletteEntries: readonly NavEntry[] = [
  ...mainEntries.flatMap((entry) => entry.pages ?? entry),
  ...iconEntries,
  { href: '/deployments?checklist=1', label: uiTexts.palette.checklist, words: 'go live production mainnet backup' },
  { href: '/team', label: uiTexts.nav.team, words: 'members invite roles account sessions api tokens audit log' },
  { href: '/operator', label: uiTexts.nav.admin, words: 'usage stop refused' },
  { href: '/docs/trust', label: uiTexts.palette.trust, words: 'trust security enclave simulated real' },
  { href: '/docs/errors', label: uiTexts.palette.errors, words: 'fault diagnostic code help' },
]

/** Whether a top bar link is the current page or its parent. The front page lists workflows, so it is the parent of every /w/ page. */
export function isCurrent(href: string, pathname: string): boolean {
  if (href === '/') return pathname === '/' || pathname.startsWith('/w/') || pathname.startsWith('/workflows/')
  return pathname === href || pathname.startsWith(`${href}/`)
}

/** Whether the current page is the entry’s own, or one of those that it groups. */
export const isCurrentEntry = (entry: NavEntry, pathname: string): boolean =>
  (entry.pages ?? [entry]).some(({ href }) => isCurrent(href, pathname))
