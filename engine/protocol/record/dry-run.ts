import * as z from 'zod'
import { diagnosticSchema, fixSchema } from '../../workflow/graph/diagnostic'
import { judgementSchema } from './judgement'

const portValues = z.record(z.string(), z.json())

const fixes = z.array(fixSchema).optional().meta({ description: 'One-click fixes for the fault, the recommended one first.' })

const stepViewSchema = z.object({
  state: z.enum(['ok', 'skipped', 'fault']),
  inputs: portValues,
  outputs: portValues,
  reason: z.string().optional(),
  /** The result for each entry in the step’s settings, such as each market’s price. */
  notes: z.record(z.string(), z.string()).optional(),
  fault: z.object({ code: z.string(), message: z.string(), remedy: z.string(), retry: z.boolean(), fixes }).optional(),
  ms: z.number().optional(),
})

/** A step’s trace as the UI and the API show it. */
export const traceViewSchema = stepViewSchema.extend({
  items: z.array(stepViewSchema).optional().meta({
    description:
      'Of a step in a loop: what happened for each item of the list. The rest is that of one of them, the first that failed or ran.',
  }),
})

/**
 * The result of a dry run. `ok` is true when the committee agreed and the tail did not fault, whether or not something would be written. It
 * is false for an error answer, which has both a `report` and a `reason`.
 */
export const dryRunResultSchema = z.object({
  ok: z.boolean(),
  bundleId: z.string().optional(),
  diagnostics: z.array(diagnosticSchema),
  /** What would be attested; null when nothing would be written. Times are Unix ms. */
  report: z
    .object({
      setHash: z.string(),
      observedAtMs: z.number(),
      validUntilMs: z.number(),
      slots: z.array(
        z.object({
          slot: z.number(),
          node: z.string(),
          interface: z.string(),
          chain: z.string(),
          receiver: z.string(),
          /** Present if the receiver is the module that makes calls from this Safe. */
          safe: z.string().optional(),
          payload: z.string(),
          deliveryGas: z.number(),
          digest: z.string(),
        }),
      ),
    })
    .nullable(),
  committee: z.object({
    n: z.number(),
    f: z.number(),
    q: z.number(),
    rosterSize: z.number(),
    members: z.array(
      z.object({
        index: z.number(),
        address: z.string(),
        city: z.string(),
        region: z.string(),
        stakePha: z.number(),
        confidence: z.number(),
      }),
    ),
  }),
  /** One per member, also for those that did not answer. */
  observations: z.array(
    z.object({
      worker: z.string(),
      /** The member’s label: its city, or its name if the dry run replays a run of named operators. */
      city: z.string(),
      /**
       * The verdict on the member: within tolerance, an outlier, late, without an answer, or excluded for signing two different
       * observations.
       */
      judged: z.enum(['inlier', 'outlier', 'late', 'abstained', 'crashed', 'equivocated']),
      /** Agree step → the values at its inputs. */
      values: z.record(z.string(), portValues),
      /** Agree step → the member’s deviation, in percent. */
      offPercent: z.record(z.string(), z.string().nullable()),
      /** From the trigger to the answer; simulated lag included. Null without an answer. */
      tookMs: z.number().nullable(),
      signature: z.string().nullable(),
      /** A second, different observation that the member signed, which proves equivocation. */
      conflicting: z.object({ values: z.record(z.string(), portValues), signature: z.string() }).optional(),
      traces: z.record(z.string(), traceViewSchema),
    }),
  ),
  quorum: z.object({ needed: z.number(), got: z.number() }),
  /** Agree step → the agreed values. */
  agreed: z.record(z.string(), portValues),
  /** The agree steps whose value is a single worker’s. */
  unverified: z.array(z.string()).optional(),
  judgements: z.record(z.string(), z.array(judgementSchema)),
  /** Steps of the tail, and those of the head as the first inlier saw them. */
  steps: z.record(z.string(), traceViewSchema),
  /** How long members were waited for, ms. */
  deadlineMs: z.number(),
  /**
   * For a chain trigger: whether the run started from the built-in sample, from an input that would start a deployment’s run (`wakes`), or
   * from one that would not.
   */
  start: z.object({ kind: z.enum(['sample', 'wakes', 'unwanted']), message: z.string() }).optional(),
  /** The brick after which the run was asked to stop. Later bricks did not run. */
  stoppedAt: z.string().optional(),
  /** Why nothing would be written, why the committee refused, or why a request would get an error. */
  reason: z.object({ code: z.string(), message: z.string(), remedy: z.string(), fixes }).optional(),
})

export type DryRunResult = z.output<typeof dryRunResultSchema>
export type TraceView = z.output<typeof traceViewSchema>
