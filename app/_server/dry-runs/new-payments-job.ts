import { zeroAddress } from 'viem'
import { MAX_NEW_PAYMENTS, type NewPayments } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { listRefilteredLists } from '@/engine/analysis/consequences'
import {
  allowedAddresses,
  describeTotal,
  findNewRows,
  type PayableRow,
  readKeys,
  readTokenSymbol,
  type StepAccount,
  symbolOf,
  transfersOf,
  withSecrets,
} from '@/engine/server'
import { bundleToDeploy } from '../bundles/compile'
import { catalogue } from '../catalogue'
import { installation } from '../installation'
import type { JobHttp, JobNamed } from '../jobs/protocol'

/** Finds the unpaid rows that changed filters add to a workflow’s pay lists. It runs in a job process. @throws {Fault} `does_not_compile`. */
export async function performNewPayments({ body, secrets }: JobNamed<'newPayments'>, http: JobHttp): Promise<{ lists: NewPayments[] }> {
  const versions = { was: bundleToDeploy(body.runningGraph).content, now: bundleToDeploy(body.graph).content }
  const signedIn = withSecrets(http, secrets, Date.now)
  const outside = {
    catalogue,
    allowedHosts: allowedAddresses(),
    httpOf: () => signedIn,
    clock: { nowMs: () => Date.now() },
    tick: () => performance.now(),
  }
  const lists: NewPayments[] = []
  for (const { was, now } of listRefilteredLists(versions)) {
    const found = await findNewRows({ content: versions.was, account: was }, { content: versions.now, account: now }, outside)
    const result = 'problem' in found ? found : await describeUnpaid(now, found).catch(explainUnread)
    lists.push({ node: now.node, jobName: now.jobName, count: 0, total: '', rows: [], ...result })
  }
  return { lists }
}

function explainUnread(error: unknown): { problem: string } {
  if (!(error instanceof Fault)) throw error
  return { problem: 'The chain did not show which rows are paid.' }
}

/** Leaves out the rows that the chain shows as paid or marked as done. @throws {Fault} if the chain cannot be read. */
async function describeUnpaid(
  account: StepAccount,
  { rows, caveat }: { rows: PayableRow[]; caveat?: string },
): Promise<Partial<NewPayments>> {
  if (rows.length === 0) return {}
  const chain = installation().chains.get(account.chain)
  if (!chain) return { problem: `The installation does not have the chain ${account.chain}.` }
  const keys = rows.map(({ key }) => key)
  const done = await readKeys(chain, account, keys, await chain.head())
  const unpaid = rows.filter(({ key }) => !done.has(key))
  const symbols = new Map<string, string>()
  for (const { asset } of account.allowances) {
    const symbol = asset === zeroAddress ? null : await readTokenSymbol(chain, asset)
    if (symbol !== null) symbols.set(asset, symbol)
  }
  const coin = symbolOf(account.chain, chain.settings.local)
  const totalOf = (calls: PayableRow['calls']) => describeTotal(account, calls, coin, symbols)
  return {
    ...(caveat !== undefined && unpaid.length > 0 && { caveat }),
    count: unpaid.length,
    total: totalOf(unpaid.flatMap(({ calls }) => calls)),
    rows: unpaid.slice(0, MAX_NEW_PAYMENTS).map(({ id, key, calls }) => ({
      id: id ?? key,
      recipients: [...new Set(transfersOf(calls, account.allowances).map(({ to }) => to))],
      amount: totalOf(calls),
    })),
  }
}
