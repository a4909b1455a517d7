import type { ChecklistChain, ChecklistFacts } from './facts'
import { type Check, type Finding, finding } from './items'

const DAY_MS = 86_400_000
/** Gas that lasts fewer days than this is an open item. */
export const MIN_GAS_DAYS = 14
/** A balance falls with every write, so it only counts as worse when it passes one of these numbers of days. */
const GAS_STEPS = [MIN_GAS_DAYS, 7, 3, 1]
const MAX_BACKUP_DAYS = 7
const MAX_PING_AGE_MS = 15 * 60_000
const NO_BACKUP_SEVERITY = 10_000

function formatDays(days: number): string {
  if (days > 365) return 'more than a year'
  return days < 1 ? 'less than a day' : days < 2 ? '1 day' : `${Math.floor(days)} days`
}

function gasFinding({ id, name, gas }: ChecklistChain): Finding | undefined {
  if (!gas)
    return finding(
      `unknown ${id}`,
      `The relayer’s balance on ${name} could not be read.`,
      'Check the chain’s RPC nodes on the Chains page.',
    )
  const { address, daysLeft, toSend } = gas
  if (daysLeft !== null && daysLeft >= MIN_GAS_DAYS) return undefined
  const fund = toSend ? `For 30 days, send ${toSend} to the relayer ${address} on ${name}.` : `Fund the relayer ${address} on ${name}.`
  const found =
    daysLeft === null
      ? finding(
          id,
          `The daily spending on ${name} is not known yet.`,
          `${fund} A deployment without a schedule is measured after its first whole day.`,
        )
      : finding(id, `The gas on ${name} lasts ${formatDays(daysLeft)}.`, fund, GAS_STEPS.filter((days) => daysLeft < days).length)
  return { ...found, address }
}

export function checkGas({ chains }: ChecklistFacts): Check {
  const findings = chains.flatMap((chain) => {
    const found = gasFinding(chain)
    return found ? { ...found, chain: chain.id } : []
  })
  return { done: `It lasts ${formatDays(Math.min(...chains.map(({ gas }) => gas?.daysLeft ?? 0)))}.`, findings }
}

export function checkBudget({ chains }: ChecklistFacts): Check {
  const findings = chains.flatMap(({ id, name, budgets }) => {
    if (budgets.includes(0n))
      return { ...finding(`zero ${id}`, `A budget of 0 stops its writes on ${name}.`, 'Raise that budget on the Chains page.'), chain: id }
    return budgets.length > 0
      ? []
      : {
          ...finding(
            `none ${id}`,
            `Nothing limits its daily spending on ${name}.`,
            'Set a daily gas budget. The Chains page proposes an amount.',
          ),
          chain: id,
        }
  })
  return { done: 'Its daily spending is limited.', findings }
}

export function checkMonitor({ monitor, nowMs }: ChecklistFacts): Check {
  const findings: Finding[] = []
  if (!monitor)
    findings.push(
      finding(
        'monitor',
        'Nobody is alerted if this installation dies.',
        'Enter the ping URL of a heartbeat monitor on the Admin page, or set PHAT_MONITOR_URL.',
        1,
      ),
    )
  else if (monitor.error !== null || monitor.pingedMs === null || nowMs - monitor.pingedMs > MAX_PING_AGE_MS)
    findings.push(finding('monitor', 'The monitor is not receiving pings.', 'The Admin page says why.'))
  return { done: 'The monitor receives pings.', findings }
}

export function checkBackup({ backupMs, versionMs, nowMs }: ChecklistFacts): Check {
  const remedy =
    'Make a backup on the installation’s machine, in the folder where you start it. Keep the file and its passphrase elsewhere.'
  if (backupMs === null) return { done: '', findings: [finding('backup', 'No backup is recorded.', remedy, NO_BACKUP_SEVERITY)] }
  const days = (nowMs - backupMs) / DAY_MS
  const done = `The last backup is ${formatDays(days)} old.`
  if (days >= MAX_BACKUP_DAYS) return { done, findings: [finding('backup', done, remedy, Math.floor(days / MAX_BACKUP_DAYS))] }
  return { done, findings: backupMs < versionMs ? [finding('backup', 'The last backup lacks the running version.', remedy)] : [] }
}
