import { type Hex, zeroAddress } from 'viem'
import { hex32, type OpenItem, type RetryPreview } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type Engine, type StoredCall, withoutRetryAdvice } from '@/engine/server'
import type { RequestWithHeaders } from '../access/roles'
import { isWithheld } from '../access/withheld'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { findTokenSymbols } from '../queries/results/token-symbols'

const READ_AGAIN = 'A retry reads the source again and pays what it shows then, as any later run does. The old report is not signed again.'

type StoredItem = { runId: string; slot: number; canRetry: boolean; remedy: string }
type RetryFields = Partial<Pick<OpenItem, 'canRetry' | 'readsAgain' | 'needsDeclaration' | 'remedy'>>

/** Returns, for each open item, the fields that change if its report is not simply signed again. */
export async function retryFieldsOf(deployment: Hex, items: readonly StoredItem[]): Promise<RetryFields[]> {
  const retriable = items.filter(({ canRetry, slot }) => canRetry && slot >= 0)
  const reports = retriable.map(({ runId, slot }) => ({ run: hex32.parse(runId), slot }))
  const choices = reports.length > 0 ? await installation().chooseRetries(deployment, reports) : []
  return items.map((item) => {
    const choice = choices[retriable.indexOf(item)]
    return choice ? fieldsOfChoice(choice, item.remedy) : {}
  })
}

/** Returns the fields of an open item that say what its retry does. `remedy` is the item’s stored advice. */
export function fieldsOfChoice(choice: Awaited<ReturnType<Engine['chooseRetry']>>, remedy: string): RetryFields {
  const withAdvice = (advice: string) => `${withoutRetryAdvice(remedy)} ${advice}`.trim()
  if (choice.kind === 'sign_stored') {
    const { warning } = choice
    return warning ? { needsDeclaration: true, remedy: withAdvice(`${warning.reason} ${warning.remedy}`) } : {}
  }
  if (choice.kind === 'read_again') return { readsAgain: true, needsDeclaration: undefined, remedy: withAdvice(READ_AGAIN) }
  return { canRetry: false, needsDeclaration: undefined, remedy: withAdvice(`${choice.reason} ${choice.remedy}`) }
}

/** Says what the retry of a report would do. @throws {Fault} `deployment_unknown`, `retry_refused`. */
async function describeRetry(deployment: Hex, report: { run: Hex; slot: number }, request: RequestWithHeaders): Promise<RetryPreview> {
  const choice = await installation().chooseRetry(deployment, report)
  if (choice.kind === 'refused') throw new Fault('retry_refused', choice.reason, { remedy: choice.remedy })
  if (choice.kind === 'read_again') return { readsAgain: true, calls: [] }
  const { calls, account } = await installation().readStoredCalls(deployment, report)
  const { symbolOf } = await findTokenSymbols(account ? [account] : [])
  // The calls are public once they are sent, but the chain has only the hashes of their ids.
  const hidesIds = await isWithheld(request, `deployment:${deployment}`)
  function summaryOf({ to, payment, call }: StoredCall): string {
    if (!payment || !account) return `Call ${call} on ${to}`
    const { amount, asset } = payment
    const sent =
      asset === zeroAddress ? `${amount} of the chain’s coin` : `${amount} ${symbolOf(account.chain, asset) ?? 'tokens'} (${asset})`
    return call ? `Call ${call} on ${to}, with ${sent}` : `Send ${sent} to ${to}`
  }
  return { readsAgain: false, calls: calls.map((call) => ({ ...call, ...(hidesIds && { id: null }), summary: summaryOf(call) })) }
}

/** Says what a proposed retry would do. Returns undefined if it would now be refused, because its proposal must still be readable. */
export const describeProposedRetry = (act: { deployment: Hex; run: Hex; slot: number }, request: RequestWithHeaders) =>
  describeRetry(act.deployment, { run: act.run, slot: act.slot }, request).catch((error: unknown) => {
    if (!(error instanceof Fault)) throw error
    return undefined
  })

/** Returns the values that the retry of an open item would sign. @throws {Fault} `deployment_unknown`, `retry_refused`. */
export async function previewRetry({ params: { id }, query }: Call<'previewRetry'>, request: Request): Reply<'previewRetry'> {
  return describeRetry(id, { run: query.runId, slot: query.slot }, request)
}
