import { assumeKeptState, type KeptState } from '../../protocol/chain-watch/kept-state'
import type { StateNeed } from './state-needs'
import { formatRoughly } from './timing'
import type { ChainPace } from './waits'

/** The state must outlast the start of a run and its requests. */
const MARGIN_MS = 5_000

/** One chain, and the state that the installation’s nodes keep of it. */
interface PrunedChain {
  id: string
  pace: Pick<ChainPace, 'name' | 'blockMs'>
  kept: KeptState
  /** Whether named operators run the workflow. They read through their own RPC nodes, which cannot be measured from here. */
  hasOperators: boolean
}

/** Says which of a workflow’s reads need more state than a chain’s nodes keep, and what to change. */
export function pruningWarnings(allNeeds: readonly StateNeed[], chain: PrunedChain): { code: string; message: string; remedy: string }[] {
  const needs = allNeeds.filter((need) => need.chain === chain.id)
  const { kept, pace, hasOperators } = chain
  const unknown = (whose: string) => `How much state ${whose} nodes of ${pace.name} keep is not known, and a full node keeps`
  const own =
    kept.kind === 'all'
      ? []
      : compare(needs, kept.blocks, pace, {
          keeps: kept.kind === 'recent' ? `The nodes of ${pace.name} keep the state of` : unknown('the'),
          archive: `Add the URL of an archive node on the Chains page${hasOperators ? ' and to each operator’s node' : ''}`,
        })
  if (own.length > 0 || !hasOperators) return own
  const archive = 'Check that each operator uses an archive node'
  return compare(needs, assumeKeptState(chain.id).blocks, pace, { keeps: unknown('the operators’ RPC'), archive })
}

function compare(
  needs: StateNeed[],
  blocks: number,
  { blockMs }: PrunedChain['pace'],
  { keeps, archive }: Record<'keeps' | 'archive', string>,
) {
  const keptMs = blocks * blockMs
  // The block time is unknown only for a chain without settings that does not respond.
  if (Number.isNaN(keptMs)) return []
  const limit = `${keeps} only ${blocks.toLocaleString('en-US')} blocks, or about ${formatDown(keptMs)}.`
  const report = (code: string, effect: string, fix: string) => ({ code, message: `${effect} ${limit}`, remedy: `${archive}, or ${fix}.` })
  const failing = needs.flatMap(({ reader, ages, anyAge }) => {
    const tooOld = ages.filter(({ ms }) => ms > 0 && ms + MARGIN_MS > keptMs)
    if (tooOld.length === 0)
      return anyAge
        ? report('state_not_kept', `${reader} reads ${anyAge}, and fails if that block is pruned.`, 'read only newer blocks')
        : []
    const ageMs = Math.max(...tooOld.map(({ ms }) => ms))
    const age = `${Math.round(ageMs / blockMs).toLocaleString('en-US')} blocks or ${formatRoughly(ageMs)}`
    const effect = `${reader} reads state that is about ${age} old, so it needs an archive node.`
    return report('state_not_kept', effect, tooOld.map(({ fix }) => fix).join(' and '))
  })
  const afterDowntime = needs
    .flatMap(({ reader, catchUp }) => (catchUp ? { reader, ...catchUp, safeMs: keptMs - catchUp.ms } : []))
    .filter(({ safeMs, backfillMs }) => safeMs >= Math.min(MARGIN_MS, keptMs) && safeMs < backfillMs)
    .sort((a, b) => a.safeMs - b.safeMs || Number(a.survivesQueue ?? false) - Number(b.survivesQueue ?? false))
    .map(({ reader, safeMs, backfillMs, survivesQueue }) =>
      report(
        'nodes_pruned',
        `${reader} needs the state from the time of each event, so a downtime${survivesQueue ? '' : ' or a queue'} is safe for at most ${formatDown(safeMs)}, although the backfill window is ${formatRoughly(backfillMs)}. Older events need an archive node.`,
        'keep every downtime shorter than that',
      ),
    )
  return [...new Map(failing.map((warning) => [warning.message + warning.remedy, warning])).values(), ...afterDowntime.slice(0, 1)]
}

/** Formats a limit, which must not be rounded up. */
const formatDown = (ms: number): string => formatRoughly(ms, Math.floor)
