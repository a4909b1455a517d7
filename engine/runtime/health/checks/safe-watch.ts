import type { Hex } from 'viem'
import { groupBy } from '../../../protocol/agree/group-by'
import type { Problem } from '../../../protocol/health/findings/finding'
import {
  dueStoppedOf,
  isWatching,
  nextClear,
  SAFE_WATCH_CHECK,
  type SafeWatch,
  safeWatchSubjectOf,
} from '../../../protocol/health/safe-watch'
import { loadVersion } from '../../runs/load'
import { type Excesses, readExcesses } from '../../runs/safe/review-running'
import type { Check, HealthDeps } from './check'
import { type Checked, graceOf } from './safes'

/** Lists the deployments and chains whose Safes must be read. */
const listSafeWatches = async ({ store, clock }: Pick<HealthDeps, 'store' | 'clock'>): Promise<SafeWatch[]> =>
  (await store.safeWatches()).filter((watch) => isWatching(watch, clock.nowMs()))

const turns = new WeakMap<HealthDeps['store'], Map<Hex, number>>()

/** Returns the paused and closed deployments whose Safes this scan reads, and records their turn. */
export async function takeStoppedTurns(deps: Pick<HealthDeps, 'store' | 'clock'>): Promise<Hex[]> {
  const [readMs, nowMs] = [turns.get(deps.store) ?? new Map<Hex, number>(), deps.clock.nowMs()]
  const due = dueStoppedOf(await listSafeWatches(deps), readMs, nowMs)
  for (const id of due) readMs.set(id, nowMs)
  turns.set(deps.store, readMs)
  return due
}

/**
 * Finds what Safes permit beyond a deployment’s needs, for as long as anything is left of its jobs. This takes many more reads than the
 * check of the grants, so pages do not repeat it, and its failure cannot hide a revoked grant.
 */
export const safeExcessCheck: Check = {
  name: SAFE_WATCH_CHECK,
  title: 'The Safe’s approvals',
  coversStopped: true,
  async plan(deps, deployments) {
    const watches = groupBy(await listSafeWatches(deps), ({ id }) => id)
    return deployments.flatMap((activity) =>
      (watches.get(activity.id) ?? []).map((watch) => ({
        ids: [activity.id],
        chain: watch.chain,
        read: (previous) => checkExcesses(deps, watch, { activity, previous }),
      })),
    )
  },
}

async function checkExcesses(deps: HealthDeps, watch: SafeWatch, { activity, previous }: Omit<Checked, 'chain'>) {
  const chain = deps.chains.get(watch.chain)
  // Removing a chain from the installation revokes nothing.
  if (!chain) return previous
  const { findings, isClear } = await readExcesses(deps, chain, await loadVersion(deps, activity.id, activity.version), activity.status)
  const clear = nextClear(watch, isClear, deps.clock.nowMs())
  if (clear || watch.clear) await deps.store.saveClearSafes(watch, clear)
  return excessProblemsOf({ activity, chain, previous }, findings)
}

/** The texts of what `phat deployments safe` finds, by the start of the finding’s key. An earlier committee is part of every handover. */
const EXCESSES: Record<string, Pick<Problem, 'headline' | 'harm' | 'remedy' | 'recovery'>> = {
  forwarder: { headline: 'This deployment’s forwarder is an owner or a module of the Safe.' },
  module: { headline: 'A contract that this deployment calls is a module of the Safe.' },
  approval: {
    headline: 'The Safe has a token approval that no allowance limits.',
    remedy: 'Have its signers set the approval to zero.',
    recovery: 'No token approval is left that this deployment made or can misuse.',
  },
  allowance: { headline: 'The Safe still allows a token that this version does not pay.' },
  wider: { headline: 'The Safe has granted a larger allowance than the workflow sets.' },
  rules: { headline: 'The Safe permits other calls than this version makes.', harm: 'A dishonest quorum could still make them.' },
  left: {
    headline: 'The Safe still grants a job that this deployment no longer uses.',
    harm: 'A dishonest quorum could still spend its allowance.',
    remedy: 'Have its signers revoke that job.',
    recovery: 'The Safe no longer grants the unused job.',
  },
  decimals: { headline: 'A token has other decimals than the workflow sets.', harm: 'Every amount and the allowance are wrong.' },
  'signers foreign': {
    headline: 'An unknown committee can sign this deployment’s payments.',
    harm: 'It can spend the allowance.',
    remedy: 'After a restore or recovery, wait for the next run. Otherwise revoke the job.',
  },
}

/** Turns what a version’s Safes permit beyond its needs into one problem for each kind. */
export function excessProblemsOf(on: Checked, findings: Excesses['findings']): Problem[] {
  const { id: chain, name } = on.chain.settings
  const mayAwaitSigners = on.activity.version > 1 || on.activity.status === 'closed'
  return Object.entries(EXCESSES).flatMap(([kind, texts]): Problem[] => {
    const own = findings.filter(({ key }) => key.startsWith(kind))
    const [subject, message] = [safeWatchSubjectOf(kind, chain), `The permissions of a Safe on ${name} need a review.`]
    const isKnown = on.previous.some((one) => one.subject === subject)
    if (!own[0] || (!isKnown && own.every(({ isCovered }) => isCovered))) return []
    const detail = [...new Set(own.map((one) => one.message))].join(' ')
    const grace = mayAwaitSigners && graceOf(on, subject)
    return [{ cause: 'safe_too_wide', subject, chain, message, detail, remedy: own[0].remedy, ...texts, ...grace }]
  })
}
