import * as z from 'zod'
import type { Run, SubstrateChainInfo } from '@/app/_schemas'
import { parseRunEvent, type RunEvent, type RunView } from '@/engine/core'
import type { PortFormat } from './figures'

/** Parses the events of a reply. Invalid ones are dropped, so that the reducer reports their sequence numbers as missing. */
export function readEvents(values: readonly unknown[]): RunEvent[] {
  return values.flatMap((value) => parseRunEvent(value) ?? [])
}

/** Reads one message of the stream. */
export function readMessage(text: string): RunEvent | undefined {
  try {
    return parseRunEvent(JSON.parse(text))
  } catch {
    return undefined
  }
}

const bundleParts = z.object({
  plan: z.object({
    steps: z.array(
      z.object({
        id: z.string(),
        brick: z.string(),
        version: z.int(),
        part: z.enum(['trigger', 'head', 'frontier', 'tail']),
        kind: z.string(),
        config: z.record(z.string(), z.json()),
        inputs: z.record(z.string(), z.object({ node: z.string() })).optional(),
      }),
    ),
  }),
  types: z.record(z.string(), z.string()),
  settlements: z.array(
    z.object({ slot: z.int(), node: z.string(), feed: z.object({ decimals: z.int(), description: z.string() }).optional() }),
  ),
})

/** The parts of a bundle that the run page displays. Verification uses the bundle’s original text instead. */
export type BundleParts = z.output<typeof bundleParts>

/** Parses a bundle’s text for display. Returns undefined if it is invalid. */
export function readBundleParts(text: string): BundleParts | undefined {
  try {
    const parsed = bundleParts.safeParse(JSON.parse(text))
    return parsed.success ? parsed.data : undefined
  } catch {
    return undefined
  }
}

/** Whether a workflow only sends messages or uploads. */
export const writesToNoChain = (bundle: BundleParts | undefined): boolean => bundle?.settlements.length === 0

/** Whether a run’s observations and signatures are neither pruned nor withheld from this viewer. */
export const hasDetails = ({ clearedMs, withheld }: Run): boolean => clearedMs === null && !withheld

const operatorTerms = z.object({ act: z.object({ terms: z.object({ committee: z.object({ operators: z.array(z.unknown()) }) }) }) })

/** Whether named operators run this version of the deployment. The signed terms say so even before the run has a committee. */
export const isRunByOperators = ({ signed }: Pick<Run, 'signed'>): boolean => operatorTerms.safeParse(signed).success

const secondGenerationTerms = z.object({
  act: z.object({
    terms: z.object({
      chains: z.object({}),
      targets: z.record(z.string(), z.array(z.object({ contract: z.string(), feed: z.boolean().optional() }))),
    }),
  }),
})
const TARGETS_PER_STEP = 256

/**
 * Whether a slot writes a second-generation feed. The anchor contract stores no replay-protection record for it, because the feed itself
 * accepts only newer values.
 */
export function writesSecondGenerationFeed({ signed, bundle }: Pick<Run, 'signed' | 'bundle'>, slot: number): boolean {
  const targets = secondGenerationTerms.safeParse(signed).data?.act.terms.targets
  const point = targets && readBundleParts(bundle)?.settlements.find((one) => one.slot === Math.floor(slot / TARGETS_PER_STEP))
  const target = point && targets[point.node]?.[slot % TARGETS_PER_STEP]
  return target !== undefined && (target.contract === 'feed' || target.feed === true)
}

const agreedValues = z.object({
  setHash: z.string(),
  nowMs: z.int(),
  values: z.record(z.string(), z.record(z.string(), z.json())),
  unverified: z.array(z.string()).exactOptional(),
})

/** Reads the agreed values from a run’s row, which outlives its events. Returns undefined if nothing was agreed. */
export function readAgreed({ agreement, endedMs }: Pick<Run, 'agreement' | 'endedMs'>): RunView['agreement'] {
  const parsed = agreedValues.safeParse(agreement)
  return parsed.success ? { ...parsed.data, members: [], judgements: {}, settled: {}, atMs: endedMs ?? 0 } : undefined
}

/** Returns the deviation from the median that an agree brick tolerates, in percent, or undefined if the brick has no such setting. */
export function limitOf(bundle: BundleParts | undefined, brick: string | undefined): string | undefined {
  const config = bundle?.plan.steps.find(({ id }) => id === brick)?.config
  const limit = config?.maxDispersion
  return typeof limit === 'string' && /^\d+(\.\d+)?$/.test(limit) ? limit : undefined
}

/** How a brick’s values are shown: text as it is, and accounts with the SS58 prefix that the workflow’s chains share. */
export function formatOf(
  bundle: BundleParts | undefined,
  brick: string | undefined,
  chains: readonly Pick<SubstrateChainInfo, 'id' | 'ss58Prefix'>[],
): PortFormat {
  const portsOf = (kind: string) =>
    Object.entries(bundle?.types ?? {}).flatMap(([key, type]) =>
      key.startsWith(`${brick}.`) && type.startsWith(kind) ? key.slice(`${brick}.`.length) : [],
    )
  const used = chains.filter(({ id }) => bundle?.plan.steps.some(({ config }) => config.chain === id))
  const [prefix, ...others] = new Set(used.map(({ ss58Prefix }) => ss58Prefix))
  return {
    textPorts: portsOf('text'),
    accounts: { ports: portsOf('address(substrate)'), prefix: others.length === 0 ? prefix : undefined },
  }
}
