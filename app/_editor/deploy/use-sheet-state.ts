'use client'
import { useMemo } from 'react'
import { THROWAWAY } from '@/app/_features/wallet'
import { bricks } from '@/bricks'
import { contentOf, listRefilteredLists } from '@/engine/analysis/consequences'
import { catalogueOf, graphSchema, loadBundle } from '@/engine/core'
import { useStressCheck } from './checks/stress-check'
import { listConsequences } from './consequences/list-consequences'
import { useRehearsal } from './rehearsal/use-rehearsal'
import type { FormSheetProps } from './sheet-props'
import { useDeploy } from './use-deploy'
import { forgetNewDeploymentLink } from './use-purpose'
import { useWarnings } from './use-warnings'
import { listWorkflowChanges } from './workflow-changes'

const catalogue = catalogueOf(bricks)
const TEST_SAFE_STATE_CODES = ['safe_setup_needed', 'safe_empty', 'safe_exposure']

/** Prepares the deployment, runs its checks and lists its consequences, for the ordinary sheet and for Go live. */
export function useSheetState(props: FormSheetProps) {
  const { graph, name, workflowId, revision, lastDryRun, chains, purpose, goLive, typed, onType, onSign, onFail } = props
  const { upgrade, runningGraph: storedGraph, runningBundle } = purpose
  const runningGraph = useMemo(() => (storedGraph === undefined ? undefined : graphSchema.parse(storedGraph)), [storedGraph])
  const edits = useMemo(() => (runningGraph ? listWorkflowChanges(runningGraph, graph, catalogue) : []), [runningGraph, graph])
  const isReplacing = props.replacesOperatorIn !== undefined
  const keepsTerms = isReplacing || props.upgrades !== undefined
  // An upgrade that keeps the terms must not adopt a multiplier that the chain has been given since.
  const offered = keepsTerms
    ? chains.map((chain) => ({
        ...chain,
        deliveryMultiplier: 1,
        answerGas: { functions: 0, vrf: 0 },
        forkGas: chain.forkGas && { ...chain.forkGas, callMultiplier: 1, groupMultiplier: 1 },
      }))
    : chains
  const { focus } = props
  const context = { chains: offered, running: upgrade?.terms, focus }
  const onDeployed = () => {
    if (name !== graph.name) props.onRename?.(name)
    forgetNewDeploymentLink()
    goLive?.forget()
    props.onDeployed?.()
  }
  const deploying = useDeploy(
    { graph, name, workflowId, revision, upgrade, runningGraph, calls: lastDryRun.calls, typed, onType, onSign, onFail, onDeployed },
    offered,
    {
      chains: upgrade ? [] : goLive?.answers.chain ? [goLive.answers.chain] : purpose.linkedChains,
      hasOperators: focus === 'operators' || goLive !== undefined,
      consumer: purpose.consumer,
      saved: goLive?.answers.form,
    },
  )
  const { form, quote, stage } = deploying
  const diagnostics = useWarnings(graph)
  const stress = useStressCheck(graph)
  const rehearsal = useRehearsal(upgrade?.id, deploying.rehearsedTerms && { graph, ...deploying.rehearsedTerms })
  const content = useMemo(() => contentOf(graph), [graph])
  const runningContent = useMemo(() => (runningBundle ? loadBundle(runningBundle, catalogue).content : undefined), [runningBundle])
  const refiltered = useMemo(() => {
    const versions = runningContent && content && { was: runningContent, now: content }
    return versions && listRefilteredLists(versions).length > 0 ? versions : undefined
  }, [runningContent, content])
  const isThrowaway = deploying.account?.source === THROWAWAY
  const found = listConsequences({
    graph,
    content,
    form,
    quote,
    diagnostics,
    isThrowaway,
    chains: offered,
    running: upgrade && runningContent && { terms: upgrade.terms, content: runningContent },
    dryRun: keepsTerms ? undefined : lastDryRun.state,
    stress: stress.test?.state === 'done' ? stress.test.result : undefined,
    rehearsal: rehearsal.status.state === 'done' ? rehearsal.status.rehearsal : undefined,
  })
  // The quote describes a test Safe as it was before deploying. Afterwards, the step that sets it up shows its current state.
  const isSafeStale = stage.phase === 'done' && quote?.safeGrants?.every(({ isTestSafe }) => isTestSafe)
  const consequences = isSafeStale ? found.filter(({ code }) => !code || !TEST_SAFE_STATE_CODES.includes(code)) : found
  return {
    deploying,
    context,
    content,
    edits,
    refiltered,
    diagnostics,
    stress,
    rehearsal,
    consequences,
    isReplacing,
    keepsTerms,
    isThrowaway,
    isSafeStale,
  }
}
