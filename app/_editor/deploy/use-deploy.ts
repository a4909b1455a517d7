'use client'
import { useEffect, useMemo, useRef, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '@/app/_client/api'
import { toastProblem } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { signAct, THROWAWAY, useWallet, useWalletRequest } from '@/app/_features/wallet'
import { expiryToSign } from '@/app/_features/wallet/act-time'
import { sendAct } from '@/app/_features/wallet/send-act'
import type { Proposal } from '@/app/_schemas'
import { toast } from '@/app/_ui/overlays/toast'
import { bricks } from '@/bricks'
import { hasSubstrateTarget } from '@/bricks/kit/chains/chain-id'
import {
  addressOf,
  catalogueOf,
  compile,
  deployedName,
  findBrick,
  type Graph,
  maxCallGasOf,
  mayCarryState,
  quoteInputsOf,
} from '@/engine/core'
import { placeOfConsumer } from './advanced/fold'
import { announceProposal } from './approvers/announce-proposal'
import { proposalTexts } from './approvers/proposal-texts'
import { typedAddresses } from './approvers/read-approvers'
import { approverTexts } from './approvers/texts'
import { useConfirmations } from './approvers/use-confirmations'
import { isHistorySettled, type OfferedChain } from './chain-terms'
import { readConsumer } from './consumer/consumer-draft'
import { consumerTexts } from './consumer/texts'
import {
  approversOfForm,
  type DeployForm,
  generationFor,
  initialForm,
  mayRewindState,
  readCommittee,
  readDestinations,
  readPolicy,
  withFixedTargets,
} from './deploy-form'
import { draftAct, type Upgraded } from './draft-act'
import { startFirstRun, startsFirstRun, waitsForSchedule } from './first-run'
import { operatorTexts } from './operator-texts'
import { type FormPreset, presetForm } from './sections/preset-form'
import { withPlaceholderController } from './substrate/substrate-terms'
import { deployTexts } from './texts'
import { useOperators } from './use-operators'
import { useQuote } from './use-quote'

const catalogue = catalogueOf(bricks)

/** What is to be deployed. */
export interface DeploySubject {
  graph: Graph
  /** The name to sign. It is apart from the graph, so that typing it neither requests a quote nor repeats a check. */
  name: string
  workflowId?: string | undefined
  revision?: number | undefined
  /** The deployment to upgrade. If it is absent, a new deployment is created. */
  upgrade?: Upgraded | undefined
  /** The workflow that the upgraded deployment runs now. */
  runningGraph?: Graph | undefined
  /** The calldata of the last dry run’s reports, with which the targets are checked. */
  calls?: readonly { node: string; payload: string }[] | undefined
  /** What was typed so far. It is kept outside, because connecting a wallet takes the form off the screen for a moment. */
  typed: DeployForm | undefined
  onType: (form: DeployForm) => void
  /** Called when signing starts (and `onFail` if it fails), so that the sheet can freeze what it shows during the signing. */
  onSign?: () => void
  onFail?: () => void
  /** Called once the installation has accepted the signature, which may be for a proposal. */
  onDeployed?: () => void
}

/** The progress of signing and deploying. */
export type DeployPhase =
  | { phase: 'editing' }
  | { phase: 'signing' }
  | { phase: 'sending' }
  | { phase: 'failed'; problem: Problem }
  | { phase: 'proposed'; proposal: Proposal }
  /** `startRun` is set if the owner may start a first run that would otherwise wait for the schedule. */
  | { phase: 'done'; id: string; hasFirstRun: boolean; startRun: (() => Promise<void>) | undefined }

/** The state of the deploy sheet: the form, its quote, the act to sign, and the signing itself. */
export function useDeploy(
  { graph, name, workflowId, revision, upgrade, runningGraph, calls, typed, onType, onSign, onFail, onDeployed }: DeploySubject,
  chains: readonly OfferedChain[],
  preset: FormPreset,
) {
  const { account, isGone } = useWallet()
  const compiled = useMemo(() => compile(graph, catalogue, { deploying: true }).compiled, [graph])
  const [initial] = useState(() => {
    const settlements = compiled?.settlements ?? []
    return presetForm(initialForm(graph, settlements, chains, upgrade?.terms, runningGraph), preset, settlements, chains)
  })
  const callGas = useMemo(() => (compiled ? maxCallGasOf(compiled, catalogue) : undefined), [compiled])
  const dryRunInputs = useMemo(() => calls && quoteInputsOf(calls), [calls])
  const [cheaperAsGroup, setCheaperAsGroup] = useState<readonly string[]>([])
  const form: DeployForm = {
    ...(typed ?? initial),
    targets: withFixedTargets((typed ?? initial).targets, compiled?.settlements ?? []),
    callGas,
    cheaperAsGroup,
    signer: account ? (upgrade?.owner ?? account.owner) : undefined,
  }
  const [stage, setStage] = useState<DeployPhase>({ phase: 'editing' })
  const [renewedMs, setRenewedMs] = useState(0)
  const walletRequest = useWalletRequest()
  const isOpen = useRef(true)
  useEffect(() => {
    isOpen.current = true
    return () => {
      isOpen.current = false
    }
  }, [])

  const context = { chains, running: upgrade?.terms }
  const destinations = readDestinations(withPlaceholderController(form), context)
  const committee = readCommittee(form)
  const read = approversOfForm(form, context)
  const approversInForce = upgrade?.terms.approvers
  const { awaited } = useConfirmations(read, approversInForce)
  const awaitedText = awaited.length > 0 ? approverTexts.confirmations.awaited(awaited.length) : undefined
  const directory = useOperators(form.runBy !== 'workers')
  const { consumer, error: consumerError } = readConsumer(placeOfConsumer(form, context) && form.consumer)
  const request =
    compiled && destinations.ok
      ? {
          graph,
          ...destinations.terms,
          ...(read.ok && read.approvers && { approvers: read.approvers }),
          // Until an operator is chosen, any valid committee will do: the quote then serves to say what each operator lacks.
          committee: committee ?? upgrade?.terms.committee ?? readPolicy(form),
          ...(account ? { owner: account.owner } : {}),
          ...(upgrade ? { deployment: upgrade.id } : {}),
          ...(hasSubstrateTarget(destinations.terms.targets) ? { validityMs: form.validityMinutes * 60_000 } : {}),
          ...(mayCarryState(upgrade?.terms, form.state) && { carriesState: true as const }),
          ...dryRunInputs,
          consumer,
        }
      : undefined
  // Once the signature is sent, a new quote would show the feed addresses of the owner’s next deployment.
  const isSent = stage.phase === 'sending' || stage.phase === 'done' || stage.phase === 'proposed'
  const {
    quote: reply,
    isQuoteLoading,
    problem,
    refresh,
  } = useQuote(isSent ? undefined : request, [directory.fingerprint, ...awaited].join())
  const settled: (string | undefined)[] = chains.filter((chain) => isHistorySettled(chain, upgrade?.terms)).map(({ id }) => id)
  const quote = reply && {
    ...reply,
    warnings: reply.warnings.filter(({ code, chain }) => code !== 'short_history' || !settled.includes(chain)),
  }
  // A changed preselection changes the request, so signing waits for the quote with the new addresses.
  const cheaper = quote?.costs.flatMap(({ chain, choices }) => (choices?.isGroupCheaper ? chain : [])) ?? []
  if (stage.phase !== 'signing' && cheaper.join() !== cheaperAsGroup.join()) setCheaperAsGroup(cheaper)
  const rewindsState = form.state !== 'keep' && mayRewindState(upgrade?.terms)
  const named = { ...graph, name }
  // A workflow that draws from a real beacon refuses manual runs, and with approvers a manual run would have to wait for them.
  const isScheduledOnly =
    typedAddresses(form).length > 0 ||
    compiled?.plan.steps.some(
      ({ brick, version, config }) => findBrick(catalogue, brick, version)?.randomness?.beacon?.(config).isSimulated === false,
    )
  const willStartRun = quote !== undefined && account !== null && !isScheduledOnly && startsFirstRun(graph, quote, account)
  const draft = compiled
    ? draftAct({ graph: named, form, chains, quote, hasQuoteFailed: problem !== undefined, account, isGone, upgrade, renewedMs })
    : { ok: false as const, missing: deployTexts.notCompiled }

  /** An upgrade sends only a changed answer, so that it does not overwrite one that a colleague gave meanwhile. */
  async function saveConsumer(id: string | undefined) {
    if (!id || !consumer || (upgrade && JSON.stringify(form.consumer) === JSON.stringify(initial.consumer))) return
    await callApi(routes.setConsumer, { params: { id }, body: { consumer } }).catch((error: unknown) =>
      toastProblem(consumerTexts.notSaved)(toProblem(error)),
    )
  }

  async function sign() {
    if (!draft.ok || !account || awaitedText || consumerError) return
    setStage({ phase: 'signing' })
    onSign?.()
    const signal = walletRequest.start()
    try {
      const { nowMs } = await callApi(routes.getOwner, { params: { key: draft.act.owner } })
      const expiryMs = expiryToSign(draft.act.expiryMs, nowMs)
      setRenewedMs(expiryMs)
      const signed = await signAct({ ...draft.act, expiryMs }, signal)
      setStage({ phase: 'sending' })
      const body = {
        graph: named,
        signed,
        isThrowawayKey: account.source === THROWAWAY,
        // The sheet lets the owner sign only after they have accepted each such warning.
        ...(quote?.warnings.some(({ harm }) => harm === 'state') && { discardState: true }),
        ...(workflowId === undefined ? {} : { workflowId }),
        ...(revision === undefined ? {} : { revision }),
      }
      const sent = await sendAct(body, approversInForce, () =>
        upgrade ? callApi(routes.upgradeDeployment, { params: { id: upgrade.id }, body }) : callApi(routes.deploy, { body }),
      )
      await saveConsumer(sent.isDone ? sent.reply.id : upgrade?.id)
      onDeployed?.()
      if (!sent.isDone) {
        setStage({ phase: 'proposed', proposal: sent.proposal })
        if (!isOpen.current) announceProposal(sent.proposal)
        return void refreshQueries('deployments')
      }
      const { id } = sent.reply
      const startRun = () => startFirstRun(draft.act, id, deployedName(named), account.address)
      // The deployment exists whatever happens to this run. If it is refused, as when the schedule was faster, the schedule starts the first.
      const hasFirstRun =
        willStartRun &&
        (await startRun().then(
          () => true,
          () => false,
        ))
      const offersRun = !willStartRun && !isScheduledOnly && quote !== undefined && waitsForSchedule(quote)
      setStage({ phase: 'done', id, hasFirstRun, startRun: offersRun ? startRun : undefined })
      // Closing the sheet cannot withdraw a signature that has been sent, so a toast reports the outcome.
      if (!isOpen.current) toast.ok(upgrade ? deployTexts.doneUpgrade : deployTexts.done)
      void refreshQueries('deployments')
      void refreshQueries('workflows')
    } catch (error) {
      const problem = toProblem(error)
      if (!isOpen.current)
        toast.warn((approversInForce ? proposalTexts : deployTexts).failed, { text: `${problem.detail} ${problem.remedy}` })
      // A new quote replaces a used nonce or an expired time in the text to sign.
      refresh()
      onFail?.()
      setStage({ phase: 'failed', problem })
    }
  }

  function costMissing(): string | undefined {
    if (!destinations.ok) return destinations.missing
    if (!committee) return form.runBy === 'pool' ? operatorTexts.noneDrawn : operatorTexts.noneChosen
    return problem && deployTexts.quoteFailed
  }

  return {
    form,
    change: (part: Partial<DeployForm>) => {
      onType({ ...form, ...part })
      if (stage.phase === 'failed') setStage({ phase: 'editing' })
    },
    account,
    generation: generationFor(form, context),
    directory,
    /** False while the quote’s addresses and costs are those of another form, because this one is incomplete or was rejected. */
    isQuoted: destinations.ok && committee !== undefined && problem === undefined,
    /** Why there is no cost to show, or undefined if it only has to load. */
    costMissing: costMissing(),
    compiled,
    settlements: compiled?.settlements ?? [],
    willStartRun,
    /** If there are any, signing creates a proposal. */
    approversInForce,
    /** The addresses of the approvers who have yet to confirm their keys. */
    awaitedApprovers: awaited.map(addressOf),
    /** The terms that a rehearsal depends on; undefined while the form is incomplete. */
    rehearsedTerms: request && {
      targets: request.targets,
      ...(request.chains && { chains: request.chains }),
      committee: request.committee,
      validityMs: form.validityMinutes * 60_000,
      ...(quote?.carriesState && { carriesState: quote.carriesState }),
      ...(rewindsState && { stateFrom: form.state === 'empty' ? 0 : (quote?.stateVersion ?? 0) }),
    },
    /** Undefined while the targets or the committee are incomplete. */
    quoteRequest: committee && request,
    quote,
    isQuoteLoading,
    quoteProblem: problem,
    refresh,
    missing: draft.ok ? (consumerError ?? awaitedText) : draft.missing,
    act: draft.ok ? draft.act : undefined,
    stage,
    sign,
    cancel: walletRequest.cancel,
  }
}

export type Deploying = ReturnType<typeof useDeploy>
