import { decodeEventLog, getAbiItem, type Hex, pad, toEventSelector } from 'viem'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import type { PaymentJob } from '../../../protocol/payments/payment'

const abi = [
  getAbiItem({ abi: safeCallsAbi, name: 'ItemDone' }),
  getAbiItem({ abi: safeCallsAbi, name: 'Spent' }),
  getAbiItem({ abi: safeCallsAbi, name: 'MarkedDone' }),
] as const
const SELECTORS: Hex[] = abi.map((event) => toEventSelector(event))

type Job = Pick<PaymentJob, 'safe' | 'job'>
type Log = { topics: readonly Hex[]; data: Hex }

/** The module has paid an id. The `Spent` events of its calls follow. */
export type PaidEvent = { kind: 'paid'; key: Hex; run: Hex }
/** The module has sent coins or tokens, or has approved tokens. */
export type SpentEvent = { kind: 'spent'; asset: Hex; to: Hex; amount: bigint }
export type ModuleEvent = PaidEvent | SpentEvent | { kind: 'marked'; key: Hex }

const lower = (address: Hex): Hex => `0x${address.slice(2).toLowerCase()}`

/** Returns a filter’s topics for the events of these jobs. It also matches one job’s name in another one’s Safe. */
export const topicsOf = (jobs: readonly Job[]): Hex[][] => [
  SELECTORS,
  [...new Set(jobs.map(({ safe }) => pad(safe)))],
  [...new Set(jobs.map(({ job }) => job))],
]

/** Whether a log of the module is one of a job’s payment events. */
export const isEventOf = ({ safe, job }: Job, { topics: [selector = '0x', loggedSafe, loggedJob] }: Log): boolean =>
  SELECTORS.includes(selector) && loggedSafe === pad(safe) && loggedJob === job

/** Decodes a log that `isEventOf` accepts. Addresses are in lower case. */
export function readModuleEvent({ topics: [selector = '0x', ...indexed], data }: Log): ModuleEvent {
  const { eventName, args } = decodeEventLog({ abi, topics: [selector, ...indexed], data })
  if (eventName === 'ItemDone') return { kind: 'paid', key: args.key, run: args.run }
  if (eventName === 'MarkedDone') return { kind: 'marked', key: args.key }
  return { kind: 'spent', asset: lower(args.asset), to: lower(args.to), amount: args.amount }
}
