import { bundleOf } from '../../analysis/rehearse/record.fixture'
import { graphOf, SAFE } from '../../workflow/compile/safe-calls.fixture'

type Nodes = Parameters<typeof graphOf>[0]

/** The chain of the rent’s Safe. */
export const RENT_CHAIN = 'eip155:31337'
/** The time between two paydays, which are at its multiples. */
export const EVERY_MS = 60_000

/** Returns a step that pays the job “Rent”. With `owedEachTime`, the scheduled time is its id. */
export const rentStep = (settings: object = {}): Nodes[string] => [
  'safe-calls@3',
  { safe: SAFE, job: 'Rent', calls: [{ action: 'pay', allowance: '10', to: `0x${'be'.repeat(20)}`, amount: '1' }], ...settings },
]

interface RentOptions {
  schedule?: object
  owedEachTime?: boolean
  nodes?: Nodes
  wires?: readonly string[]
}

/** Compiles a workflow whose step `pay` pays the rent at each scheduled time. */
export function rentBundle({ schedule, owedEachTime = false, nodes, wires = [] }: RentOptions = {}) {
  const start: Nodes[string] = ['interval@1', { everyMs: EVERY_MS, spreadMs: 0, anchor: '1970-01-01T00:00:00Z', ...schedule }]
  return bundleOf(graphOf({ start, pay: rentStep({ owedEachTime }), ...nodes }, ['start.run > pay.run', ...wires]))
}
