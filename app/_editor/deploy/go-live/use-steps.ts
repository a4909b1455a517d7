import { zeroAddress } from 'viem'
import type { DeploymentWarning } from '@/app/_schemas'
import { checkAlerts, checkApproversItem, checkBudget, checkController, checkMonitor, checkOperators } from '@/engine/core'
import { placeOfConsumer } from '../advanced/fold'
import { typedAddresses } from '../approvers/read-approvers'
import { approversOfForm, type FormContext, readDestinations } from '../deploy-form'
import { withPresence } from '../operator-rows'
import type { Deploying } from '../use-deploy'
import { STEPS, type StepId } from './answers'
import { goLiveTexts as texts } from './texts'
import { type GasFacts, useAlertFacts, useGasFacts } from './use-facts'

/** A step, and why the checklist would list it as open. */
export interface Step {
  id: StepId
  open: string[]
}

const messagesOf = (...checks: { findings: { message: string }[] }[]) =>
  checks.flatMap(({ findings }) => findings.map((one) => one.message))

/**
 * Lists the steps that apply to the workflow. The checklist’s own checks judge the answers, so the two cannot disagree. A missing controller
 * or a small committee is left out if one of the warnings that are `shown` beside the steps says so already.
 */
export function useSteps(deploying: Deploying, context: FormContext, shown: readonly DeploymentWarning[] = []): Step[] {
  const { form, account, directory, awaitedApprovers, settlements, generation } = deploying
  const { channel, safeguards } = useAlertFacts(account?.owner)
  const gas = useGasFacts(deploying)
  const { list } = directory
  const offline = form.operators.filter((one) => list && !withPresence(one, list).isOnline).map(({ name }) => name)
  const operators = form.runBy === 'workers' ? null : { count: form.operators.length, offline, pendingChains: [], hasCopies: true }
  const read = approversOfForm(form, context)
  // The checklist has a finding for each unconfirmed approver. The step counts them in one line instead.
  const approvers = read.ok && read.approvers ? { ...read.approvers, count: typedAddresses(form).length, unconfirmed: [] } : null
  const unconfirmed = awaitedApprovers.length > 0 ? [texts.approvers.unconfirmed(awaitedApprovers.length)] : []
  const isSizeWarned = operators !== null && shown.some(({ code }) => code === 'few_operators')
  const operatorFindings = checkOperators({ operators }).findings.filter(({ key }) => !(isSizeWarned && key === 'few'))
  const destinations = readDestinations(form, context)
  const needsController = settlements.some(({ feed, answer }) => feed || answer?.contract === 'requests')
  const unwarned = gas.filter(({ chain: { id } }) => !shown.some(({ code, chain }) => code === 'no_controller' && chain === id))
  const controlled = (needsController && destinations.ok ? unwarned : []).map(({ chain }) => {
    const controller = destinations.ok && destinations.terms.chains?.[chain.id]?.controller
    return { ...chain, controllers: [generation === 1 ? 'unsupported' : controller === zeroAddress ? 'none' : 'set'] as const }
  })
  const open: Partial<Record<StepId, string[]>> = {
    consumer: form.consumer ? [] : [texts.consumer.none],
    operators: operators?.count === 0 ? [texts.operators.none] : messagesOf({ findings: operatorFindings }),
    approvers: read.ok
      ? [...unconfirmed, ...messagesOf(checkApproversItem({ approvers, operators }), checkController({ chains: controlled }))]
      : [read.missing],
    alerts: messagesOf(
      checkAlerts({ channel: channel ?? null }),
      ...(safeguards ? [checkMonitor({ ...safeguards, nowMs: Date.now() })] : []),
    ),
    gas: [
      ...gas.flatMap(describeFunds),
      ...messagesOf(checkBudget({ chains: gas.map(({ chain, budgets = [] }) => ({ ...chain, budgets })) })),
    ],
  }
  const ids = STEPS.filter((id) => id !== 'consumer' || placeOfConsumer(form, context) !== undefined)
  return ids.map((id) => ({ id, open: open[id] ?? [] }))
}

function describeFunds({ chain, topUpWei }: GasFacts): string[] {
  const isShort = 'token' in chain ? chain.relayer?.funds?.low : topUpWei === undefined ? undefined : topUpWei > 0n
  return isShort === undefined ? [texts.gas.unknown(chain.name)] : isShort ? [texts.gas.short(chain.name)] : []
}
