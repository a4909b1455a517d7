import { callApi, routes } from '@/app/_client/api'
import { signAct, THROWAWAY, type WalletAccount } from '@/app/_features/wallet'
import { expiryFrom } from '@/app/_features/wallet/act-time'
import type { Quote } from '@/app/_schemas'
import type { Hex } from '@/bricks/kit'
import type { Graph, OwnerAct } from '@/engine/core'
import { unsafeMethodOf } from '@/engine/core'

type FirstRunFacts = Pick<Quote, 'schedule' | 'watch' | 'effects' | 'settlements' | 'costs' | 'substrateCosts' | 'change'>

/** Whether a new deployment’s first run has to wait for a schedule. */
export const waitsForSchedule = ({ schedule, watch, change }: FirstRunFacts): boolean => schedule.runsPerDay !== null && !watch && !change

/**
 * Whether the sheet starts a new deployment’s first run, so that a first try need not wait for the schedule. That takes a second signature,
 * which only a throwaway key gives without a prompt. An extra run must also be harmless: it may only write feeds on local chains,
 * and may send no request that could change something at its source.
 */
export function startsFirstRun(graph: Graph, quote: FirstRunFacts, account: Pick<WalletAccount, 'source'>): boolean {
  const writesOnlyFeeds = quote.effects.length === 0 && quote.settlements.every(({ feed }) => feed)
  const isLocal = [...quote.costs, ...quote.substrateCosts].every(({ local }) => local)
  return account.source === THROWAWAY && waitsForSchedule(quote) && writesOnlyFeeds && isLocal && !unsafeMethodOf(graph)
}

/** Signs and sends the act of “Run now” for the deployment that an act has just created. */
export async function startFirstRun({ owner, instance }: OwnerAct, id: Hex, name: string, address: string): Promise<void> {
  const { nextNonce: nonce, nowMs } = await callApi(routes.getOwner, { params: { key: owner } })
  const text = { version: 2 as const, name, address }
  const signed = await signAct({ action: 'run', text, instance, owner, nonce, expiryMs: expiryFrom(nowMs), deployment: id })
  await callApi(routes.runDeployment, { params: { id }, body: { signed } })
}
