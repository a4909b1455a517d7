import * as z from 'zod'
import type { DeploymentTerms } from './act'

type Steps = readonly { config: Readonly<Record<string, unknown>>; after?: string | undefined }[]

const entryTypesSchema = z.object({ types: z.array(z.object({ fixed: z.string().optional() })) })

/** What decides which features a run needs, apart from its terms. */
interface RunFacts {
  hasLedgerSignature?: boolean
  hasPersonalSignature?: boolean
  isEventRetry?: boolean
  isLatePayday?: boolean
  isRereading?: boolean
  declaresUnpaid?: boolean
  hasValues?: boolean
  hasPayList?: boolean
  releases?: readonly unknown[]
  targets: Record<string, readonly { gasPerFeed?: number | undefined }[]>
}

/** Something in terms or evidence that an earlier release would misread. */
export interface Feature {
  /** The name that nodes report and evidence lists. It never changes. */
  name: string
  title: string
  /** Whether terms use it. It must be a signed field of its own, so that a reader which lacks it cannot overlook it. */
  inTerms?(terms: Partial<DeploymentTerms>): boolean
  /** Whether a run uses it, although its terms do not say so. */
  inRun?(run: RunFacts): boolean
  /** Whether a step’s settings or wires use it, although its brick’s version is older. */
  inStep?(step: Steps[number]): boolean
  /** The evidence format that implies it. Only features from before `phat.evidence/8` have one, and evidence lists all others. */
  format?: 6 | 7
}

/** An owner’s or approver’s signature of a text’s hash. */
const LEDGER_SIGNATURES: Feature = {
  name: 'ledger-signatures',
  title: 'Ledger’s signatures',
  inRun: ({ hasLedgerSignature = false }) => hasLedgerSignature,
}

/** An owner’s signature from `personal_sign` (EIP-191). */
const PERSONAL_SIGNATURES: Feature = {
  name: 'personal-signatures',
  title: 'owners with an Ethereum wallet',
  inRun: ({ hasPersonalSignature = false }) => hasPersonalSignature,
}

/** This feature also covers agree bricks whose value is optional. */
const FEED_GROUPS: Feature = {
  name: 'feed-groups',
  title: 'feed groups and “Skip if not agreed”',
  inTerms: ({ chains = {} }) => Object.values(chains).some(({ group }) => group),
  format: 6,
}

/** The owner’s `retry` act for a chain event. */
const EVENT_RETRIES: Feature = {
  name: 'event-retries',
  title: 'retried chain events',
  inRun: ({ isEventRetry = false }) => isEventRetry,
}

/** The owner’s `retry` act with `paydayMs`. */
export const LATE_PAYDAYS: Feature = {
  name: 'late-paydays',
  title: 'paydays that are paid late',
  inRun: ({ isLatePayday = false }) => isLatePayday,
}

/** The owner’s `retry` act for a report whose source is read again. */
export const REREADINGS: Feature = {
  name: 'rereadings',
  title: 'retries that read a list again',
  inRun: ({ isRereading = false }) => isRereading,
}

/** The owner’s `retry` act with the declaration `unpaid`. */
const UNPAID_CALLS: Feature = {
  name: 'unpaid-calls',
  title: 'calls that are declared unpaid',
  inRun: ({ declaresUnpaid = false }) => declaresUnpaid,
}

/** The owner’s `release` act. */
const RELEASES: Feature = { name: 'releases', title: 'releases of held values', inRun: ({ releases }) => releases !== undefined }

/** Operators take over the state of simulated workers. */
const CARRIED_STATE: Feature = {
  name: 'carried-state',
  title: 'state from simulated workers',
  inTerms: ({ carriesState }) => carriesState !== undefined,
}

/** With an entry here, nodes report a feature, and evidence names it. */
export const FEATURES: readonly Feature[] = [
  FEED_GROUPS,
  { name: 'approvers', title: 'approvers', inTerms: ({ approvers }) => approvers !== undefined, format: 7 },
  { name: 'enclaves', title: 'enclave policies', inTerms: ({ enclave }) => enclave !== undefined, format: 7 },
  { name: 'sealed-secrets', title: 'sealed secrets', inTerms: ({ sealed }) => sealed !== undefined, format: 7 },
  {
    name: 'big-integers',
    title: 'Substrate entries with a U256',
    inStep: ({ config: { entry } }) =>
      entry !== undefined && entryTypesSchema.safeParse(entry).data?.types.some(({ fixed = '' }) => /^U\d+$/.test(fixed)) === true,
  },
  {
    name: 'group-gas',
    title: 'feed groups that reserve less gas',
    inRun: ({ targets }) => Object.values(targets).some((list) => list.some(({ gasPerFeed }) => gasPerFeed)),
  },
  { name: 'run-values', title: 'manual runs with values', inRun: ({ hasValues = false }) => hasValues },
  LEDGER_SIGNATURES,
  EVENT_RETRIES,
  LATE_PAYDAYS,
  RELEASES,
  CARRIED_STATE,
  UNPAID_CALLS,
  { name: 'pay-lists', title: 'lists that are paid row by row', inRun: ({ hasPayList = false }) => hasPayList },
  { name: 'steps-after-writes', title: 'steps after a write', inStep: ({ after }) => after !== undefined },
  PERSONAL_SIGNATURES,
  REREADINGS,
]

/** Returns the features that terms use. */
export const featuresOfTerms = (terms: Partial<DeploymentTerms>): Feature[] => FEATURES.filter(({ inTerms }) => inTerms?.(terms))

/** Returns the features that a plan’s steps use. */
export const featuresOfSteps = (steps: Steps): Feature[] => FEATURES.filter(({ inStep }) => inStep && steps.some(inStep))

/**
 * Returns the lowest evidence format that has the features of a run and of all terms in its file, or 0 if any will do, and the features
 * that the file must list.
 */
export function evidenceNeedsOf(
  terms: readonly Partial<DeploymentTerms>[],
  run: RunFacts,
  steps: Steps = [],
): { format: number; features: string[] } {
  const used = FEATURES.filter(({ inTerms, inRun }) => inRun?.(run) || (inTerms && terms.some(inTerms))).concat(featuresOfSteps(steps))
  return {
    format: Math.max(0, ...used.map(({ format = 8 }) => format)),
    features: used.flatMap(({ name, format }) => (format ? [] : name)),
  }
}
