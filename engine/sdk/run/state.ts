import { hexToBigInt, slice } from 'viem'
import * as z from 'zod'
import { isDecimal, writeDecimal } from '../../../bricks/kit'
import { targetsOf } from '../../analysis/dry-run/dry-defaults'
import type { DryRunInput } from '../../analysis/dry-run/dry-input'
import type { Outcome } from '../../protocol/attest/attestation'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import type { Compiled } from '../../workflow/compile/plan'
import type { Graph } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { DryRunState } from '../results'

const feedSchema = z.strictObject({
  value: z.string().refine(isDecimal, 'Use a decimal, such as “3000.5”.'),
  updatedAtMs: z.int().min(1, 'A feed with this time counts as empty. Start with a “nowMs” above 0.'),
})
const stateSchema = z.strictObject({
  bricks: z.record(z.string(), z.json()).default({}),
  feeds: z.record(z.string(), feedSchema).default({}),
})

/** Returns a copy of the `state` option. @throws {RangeError} if it has another shape. */
export function readState(given: unknown = {}): DryRunState {
  const { data, error } = stateSchema.safeParse(given)
  if (error) throw new RangeError(`“state” is not the state of a dry run:\n${z.prettifyError(error)}`)
  return data
}

/**
 * Stands in for a deployment’s database and feeds. `input` starts a dry run from `state`, and `after` returns what the engine would have
 * stored once everything was delivered.
 * @throws {RangeError} if the state names a brick that does not use it, which would otherwise look like a first run.
 */
export function trackState(state: DryRunState, graph: Graph, compiled: Compiled, catalogue: Catalogue) {
  const bundle = makeBundle(compiled)
  const { plan, settlements } = bundle.content
  const targets = targetsOf(graph, bundle)
  const feeds = settlements.filter(({ node }) => ownEntryOf(targets, node)?.some(({ feed }) => feed))
  const known = {
    bricks: plan.steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.stateful).map(({ id }) => id),
    feeds: feeds.map(({ node }) => node),
  }
  for (const part of ['bricks', 'feeds'] as const) {
    const unknown = Object.keys(state[part]).find((id) => !known[part].includes(id))
    if (unknown !== undefined)
      throw new RangeError(`“state.${part}” names “${unknown}”, but this workflow can have ${known[part].join(', ') || 'nothing'} there.`)
  }
  const settled = Object.entries(state.feeds).flatMap(([node, { value, updatedAtMs }]) =>
    (ownEntryOf(targets, node) ?? []).map((_, index) => [`${node}/${index}`, { amount: value, updatedAtMs }] as const),
  )
  let outcome: Outcome | undefined
  const input: Pick<DryRunInput, 'state' | 'settled' | 'onOutcome'> = {
    state: { version: 0, values: state.bricks },
    settled: Object.fromEntries(settled),
    onOutcome(reached) {
      outcome = reached
    },
  }

  function after(): DryRunState {
    // The engine stores the state of a run that settles or is skipped, and not of one that is refused or fails.
    if (!outcome || outcome.kind === 'fail') return state
    const written = { ...state.feeds }
    for (const { node, feed } of feeds) {
      const slot = outcome.reports.find((report) => report.node === node)
      if (!slot || !feed) continue
      const updatedAtMs = Number(slot.report.observedAt)
      const lastMs = ownEntryOf(state.feeds, node)?.updatedAtMs
      if (lastMs !== undefined && updatedAtMs <= lastMs)
        throw new RangeError(`The feed “${node}” was written at ${lastMs}, so it would ignore this run’s value. Pass a later “nowMs”.`)
      // The payload is the call `write(int256 answer, uint64 observedAtMs)`.
      const coefficient = hexToBigInt(slice(slot.payload, 4, 36), { signed: true })
      written[node] = { value: writeDecimal({ coefficient, scale: feed.decimals }), updatedAtMs }
    }
    return { bricks: JSON.parse(JSON.stringify(outcome.state)), feeds: written }
  }
  return { input, after }
}
