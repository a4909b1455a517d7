import { DAY_MS } from '../../../../bricks/kit/time/day'
import { durationCaveatOf, formatDaysLeft } from '../../settle/funding'
import type { ChainFacts, ChecklistChain, ChecklistFacts } from './facts'
import { type Check, type ChecklistFinding, finding } from './items'

/** Gas that lasts fewer days than this is an open item. */
const MIN_GAS_DAYS = 14
/** A balance falls with every write, so it only counts as worse when it passes one of these numbers of days. */
const GAS_STEPS = [MIN_GAS_DAYS, 7, 3, 1]
export const MAX_BACKUP_DAYS = 7
const MAX_PING_AGE_MS = 15 * 60_000
const NO_BACKUP_SEVERITY = 10_000

function gasFinding({ id, name, gas }: ChecklistChain): ChecklistFinding | undefined {
  if (!gas)
    return finding(
      `unknown ${id}`,
      `The relayer’s balance on ${name} could not be read.`,
      'Check the chain’s RPC nodes on the Chains page.',
    )
  const { address, daysLeft, isLow, hasRate, howToFund } = gas
  const open = (message: string, remedy = howToFund) => ({
    ...finding(id, message, remedy, GAS_STEPS.filter((days) => daysLeft < days).length),
    address,
  })
  if (daysLeft < MIN_GAS_DAYS) return open(`The gas on ${name} lasts ${formatDaysLeft(daysLeft)}.`)
  if (isLow) return open(`The relayer is low on funds on ${name}.`)
  if (hasRate) return undefined
  return open(
    `The daily spending on ${name} is not known yet.`,
    `${howToFund} A deployment without regular writes is measured from its second day.`,
  )
}

export function checkGas({ chains }: ChecklistFacts): Check {
  const findings = chains.flatMap((chain) => {
    const found = gasFinding(chain)
    return found ? { ...found, chain: chain.id } : []
  })
  const caveat = durationCaveatOf(chains.every(({ gas }) => gas?.isKnown))
  return { done: `It lasts ${formatDaysLeft(Math.min(...chains.map(({ gas }) => gas?.daysLeft ?? 0)))}${caveat}.`, findings }
}

export function checkBudget({ chains }: ChainFacts<'budgets'>): Check {
  const findings = chains.flatMap(({ id, name, budgets }) => {
    if (budgets.includes(0n))
      return { ...finding(`zero ${id}`, `A budget of 0 stops its writes on ${name}.`, 'Raise that budget on the Chains page.'), chain: id }
    return budgets.length > 0
      ? []
      : {
          ...finding(`none ${id}`, `Nothing limits its daily spending on ${name}.`, 'Set a daily gas budget.'),
          chain: id,
        }
  })
  return { done: 'Its daily spending is limited.', findings }
}

export function checkMonitor({ monitor, nowMs }: Pick<ChecklistFacts, 'monitor' | 'nowMs'>): Check {
  const findings: ChecklistFinding[] = []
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

export function checkBackup({ backupMs, versionMs, nowMs }: Pick<ChecklistFacts, 'backupMs' | 'versionMs' | 'nowMs'>): Check {
  const remedy =
    'Make a backup on the installation’s machine, in the folder and with the variables that you start it with. Keep the file and its passphrase elsewhere.'
  if (backupMs === null) return { done: '', findings: [finding('backup', 'No backup is recorded.', remedy, NO_BACKUP_SEVERITY)] }
  const days = (nowMs - backupMs) / DAY_MS
  const done = `The last backup is ${formatDaysLeft(days)} old.`
  if (days >= MAX_BACKUP_DAYS) return { done, findings: [finding('backup', done, remedy, Math.floor(days / MAX_BACKUP_DAYS))] }
  return { done, findings: backupMs < versionMs ? [finding('backup', 'The last backup lacks the running version.', remedy)] : [] }
}
