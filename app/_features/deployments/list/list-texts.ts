import { formatCount } from '@/app/_ui/format'

/** The texts of the list of deployments. */
export const listTexts = {
  search: 'Search by name, id or owner',
  health: 'Health',
  all: 'All',
  chain: 'Chain',
  allChains: 'All chains',
  sort: 'Sort by',
  sorts: { health: 'Health', name: 'Name', lastWrite: 'Last write', gas: 'Gas spent', created: 'Date deployed' },
  reverse: 'Reverse the order',
  columns: { name: 'Deployment', health: 'Health', last: 'Last run', value: 'Last value', gas: 'Gas, 30 days' },
  lastWrite: 'Last write / heartbeat',
  select: (name: string) => `Select ${name}`,
  selectAll: 'Select all running deployments shown',
  pause: (count: number) => `Pause ${formatCount(count)} selected…`,
  clearSelection: 'Clear selection',
  shown: (shown: number, total: number) => `${formatCount(shown)} of ${formatCount(total)}`,
  more: 'Show more',
  recover: 'Recover from nodes…',
  healthyIncludes: 'This filter lists every running deployment that is neither failing nor late, even before its first successful run.',
  noMatch: 'No deployments match these filters.',
  clearFilters: 'Clear filters',
  noWrite: 'No write yet',
  writtenAt: (time: string) => `Last delivered write: ${time}`,
  heartbeat: (span: string) => `A write is expected every ${span}.`,
  today: (amount: string) => `Today: ${amount}`,
} as const
