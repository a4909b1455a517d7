import { checkConsumer } from '../consumers/check-consumer'
import { checkAlerts, checkApprovers, checkController, checkOperators, checkOwner, checkSafe, checkSources } from './deployment-checks'
import type { ChecklistFacts } from './facts'
import { checkBackup, checkBudget, checkGas, checkMonitor } from './installation-checks'
import { CHECKLIST_ITEMS, type Check, type ChecklistFinding, type ChecklistItemId } from './items'

type Risk = Pick<ChecklistFinding, 'key' | 'severity'>

/** A decision to accept the risks that an item had at that time. */
interface Waiver {
  item: string
  risks: readonly Risk[]
  reason: string
  by: string | null
  atMs: number
}

interface ChecklistItem {
  id: ChecklistItemId
  title: string
  state: 'done' | 'open' | 'waived'
  summary: string
  findings: ChecklistFinding[]
  /** On an open item, the waiver has lapsed. */
  waiver: Waiver | null
}

const CHECKS: Record<ChecklistItemId, [title: string, check: (facts: ChecklistFacts) => Check | undefined]> = {
  owner: ['Owner key', checkOwner],
  controller: ['Controller', checkController],
  // An unanswered question is no item, because scripts that require an empty checklist would start to fail.
  consumer: ['Consumer', ({ consumer, feeds }) => (consumer && feeds?.length ? checkConsumer(consumer, feeds) : undefined)],
  safe: ['Safe permissions', (facts) => facts.safeFindings && checkSafe(facts)],
  sources: ['Sources', checkSources],
  operators: ['Operators', checkOperators],
  approvers: ['Approvers', checkApprovers],
  gas: ['Gas', checkGas],
  budget: ['Budget', checkBudget],
  alerts: ['Alert channel', checkAlerts],
  monitor: ['Outside monitor', checkMonitor],
  backup: ['Backup', checkBackup],
}

/** Whether no risk is new, or worse than it was when it was accepted. */
export const coversRisks = (accepted: readonly Risk[], current: readonly Risk[]): boolean =>
  current.every(({ key, severity }) => accepted.some((risk) => risk.key === key && severity <= risk.severity))

/** Computes a deployment’s go-live checklist. An item whose facts are unknown is open. */
export function checklistOf(facts: ChecklistFacts, waivers: readonly Waiver[]): ChecklistItem[] {
  return CHECKLIST_ITEMS.flatMap((id): ChecklistItem | [] => {
    const [title, check] = CHECKS[id]
    const result = check(facts)
    if (!result) return []
    const { done, findings, notes = [] } = result
    if (findings.length === 0) return { id, title, state: 'done', summary: [done, ...notes].join(' '), findings, waiver: null }
    const waiver = waivers.find(({ item }) => item === id) ?? null
    const state = waiver && coversRisks(waiver.risks, findings) ? 'waived' : 'open'
    return { id, title, state, summary: [...findings.map(({ message }) => message), ...notes].join(' '), findings, waiver }
  })
}
