import * as z from 'zod'
import { OPEN_ITEMS_PREFIX } from '../open-items'
import { CAUSE_NAMES, type Level } from './causes'

/** What a finding’s button needs, if its cause, chain and run do not say it. */
export const fixSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('fund'), address: z.string(), amount: z.string().nullable(), symbol: z.string() }),
  /** `command` is set if operators hold the key, so that replacing it in this installation would not help. */
  z.object({ kind: z.literal('replace_key'), secret: z.string(), command: z.string().optional() }),
  z.object({ kind: z.literal('compare'), runId: z.string(), node: z.string(), entry: z.string().optional(), reader: z.string() }),
  z.object({ kind: z.literal('test_safe') }),
  z.object({ kind: z.literal('edit'), title: z.string(), node: z.string(), settings: z.record(z.string(), z.json()) }),
])

/** Something that is wrong with a deployment, before it is ranked. */
export const problemSchema = z.object({
  cause: z.enum(CAUSE_NAMES),
  /** For `open_items`: the code that its items share. */
  itemCause: z.string().optional(),
  /** For `open_items`: the number of the run whose item `detail` quotes. */
  quotedRun: z.int().optional(),
  /** The key of its alert. If a release changed it, the upgrade would announce a recovery and a new alert. */
  subject: z.string(),
  /** One sentence. It is the only public text, so it never names a source or quotes a response, a contract or a node. */
  message: z.string(),
  /** A more specific sentence for the owner. The default is `message`. */
  headline: z.string().optional(),
  detail: z.string().optional(),
  /** These four replace the values of the cause. */
  harm: z.string().optional(),
  remedy: z.string().optional(),
  recovery: z.string().optional(),
  code: z.string().optional(),
  sinceMs: z.number().nullish(),
  /** The delay of its alert counts from `deadlineMs`, or else from `sinceMs`. `alertMs` sets the time directly. */
  deadlineMs: z.number().optional(),
  alertMs: z.number().optional(),
  /** True while it is only waiting for proof that it has ended. It then sends no new alert. */
  isEnding: z.boolean().optional(),
  chain: z.string().optional(),
  runId: z.string().optional(),
  /** The length of a streak of failed runs, and when the last one failed. */
  runs: z.int().optional(),
  failedMs: z.number().nullish(),
  /** True if that run failed in no brick, as when its workers cannot read the last value of a feed. */
  isOutsideBricks: z.boolean().optional(),
  /** The subjects of the feeds or calls that it concerns, if others can go on. */
  feeds: z.array(z.string()).optional(),
  fix: fixSchema.optional(),
  /** The name of the check that found it. */
  check: z.string().optional(),
})
export type Problem = z.output<typeof problemSchema>

/** A problem with all its texts, and its place among the deployment’s other problems. */
export interface Finding extends Problem {
  level: Level
  headline: string
  harm: string
  remedy: string
  sinceMs: number | null
  /** The id of the card that shows it, and the fragment of links to that card. A symptom has the card of its cause. */
  card: string
  isSymptom: boolean
}

/** Returns the subject of a problem with a chain. It cannot collide with that of a source, which starts with a brick’s id. */
export const chainSubjectOf = (kind: string, chain?: string): string => `(chain) ${kind}${chain ? ` ${chain}` : ''}`

/** Returns a subject for a problem of the whole deployment that must not share the alert of failed and late runs, whose subject is empty. */
export const deploymentSubjectOf = (cause: string): string => `(deployment) ${cause}`

/** Returns a subject as the API shows it: empty for every problem of the whole deployment, and the same for all open items. */
export function publicSubjectOf(subject: string): string {
  if (subject.startsWith(OPEN_ITEMS_PREFIX)) return OPEN_ITEMS_PREFIX
  return subject.startsWith(deploymentSubjectOf('')) ? '' : subject
}

/** Returns the URL fragment of a subject’s card. Letters outside ASCII become hex digits, so that such names stay apart. */
export const cardOf = (subject: string): string =>
  encodeURI(['finding', ...(subject.match(/[\p{L}\p{N}_]+/gu) ?? ['runs'])].join('-')).replaceAll('%', '')
