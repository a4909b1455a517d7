import type { DeploymentSummary } from '@/app/_schemas'
import type { Consequence } from '@/engine/analysis/consequences'
import { isSevere } from '@/engine/core'
import type { StressState } from '../../stress/use-stress-test'
import type { OfferedChain } from '../chain-terms'
import { describeDryRun, type LastDryRun } from '../checks/dry-run-check'
import { describeStress } from '../checks/stress-check'
import { checkTexts } from '../checks/texts'
import { groupRepeats } from '../consequences/group-repeats'
import { confirmationOf } from '../consequences/list-consequences'
import { deployTexts } from '../texts'
import type { StepId } from './answers'
import { goLiveTexts as texts } from './texts'
import type { Step } from './use-steps'

/** One line of Go live’s last sheet. */
export interface Risk extends Consequence {
  /** The step in which it can be resolved. */
  step?: StepId | undefined
  /** The deployment that already writes to the same chain. */
  existing?: string
  /** Further warnings of the same kind, which share its line. */
  repeats?: readonly Consequence[]
}

const STEP_OF_CODE: Readonly<Record<string, StepId>> = { few_operators: 'operators', no_controller: 'approvers' }

interface RiskFacts {
  consequences: readonly Consequence[]
  lastDryRun: LastDryRun
  /** Whether a chain trigger’s condition is already met. */
  startsAtOnce: boolean
  /** Undefined while the stress test waits to be started. */
  stress: StressState | undefined
  steps: readonly Step[]
  /** The workflow’s deployments that are not closed. */
  deployments: readonly DeploymentSummary[]
  /** The chains that the new deployment writes to. */
  chains: readonly OfferedChain[]
}

/** Lists everything that is still at risk: what must be accepted, a second deployment on a chain, other warnings, and open steps. */
export function listRisks({ consequences, lastDryRun, startsAtOnce, stress, steps, deployments, chains }: RiskFacts): Risk[] {
  const warnings = groupRepeats(consequences).map(
    ({ first, repeats }): Risk => ({ ...first, repeats, step: STEP_OF_CODE[first.code ?? ''] }),
  )
  const duplicates = deployments.flatMap(({ id, chains: evm, substrateChains = [] }): Risk[] => {
    const chain = chains.find((one) => [...evm, ...substrateChains].includes(one.id))
    return chain ? [{ harm: 'other', result: texts.alreadyLive(chain.name), existing: id }] : []
  })
  const immediateRun: Risk[] = startsAtOnce ? [{ harm: 'other', result: deployTexts.watch.beyond }] : []
  const open = steps.flatMap(({ id, open }) => open.map((result): Risk => ({ harm: 'other', result, step: id })))
  return [
    ...warnings.filter(confirmationOf),
    ...duplicates,
    ...warnings.filter((one) => !confirmationOf(one)),
    ...immediateRun,
    ...listDryRunWarning(lastDryRun, deployments),
    ...listStressWarning(stress),
    ...open,
  ]
}

/** The checks are folded, so a dry run’s warning gets a line. A refused dry run is already among the consequences. */
function listDryRunWarning(last: LastDryRun, deployments: readonly DeploymentSummary[]): Risk[] {
  // A missing dry run is no risk once a deployment has tried the workflow on real data.
  const hasRealRuns = deployments.some(({ runs, usesDemoData }) => runs > 0 && !usesDemoData)
  if (last.state === 'none' && hasRealRuns) return []
  const { tone, label, title } = describeDryRun(last)
  return tone === 'warn' ? [{ harm: 'data', result: `${label}.`, cause: title, remedy: texts.review.dryRunRemedy }] : []
}

/** A stress test’s warning also gets a line. Bad data that gets through is already among the consequences. */
function listStressWarning(stress: StressState | undefined): Risk[] {
  if (!stress || (stress.state === 'done' && stress.result.verdict === 'reached')) return []
  const { tone, status, note } = describeStress(stress, false)
  if (tone !== 'warn') return []
  const result = status === checkTexts.stressIs.missed ? texts.review.missedMoves : `${checkTexts.stress(status)}.`
  return [{ harm: 'data', result, cause: note }]
}

/** Whether a risk is shown in red. */
export const isGrave = ({ harm, existing }: Risk): boolean => isSevere(harm) || existing !== undefined
