// Each function loads its implementation on first use, so that importing the package stays fast.
import type { AddressChoices, ConfirmAddressOptions, ConfirmAddressResult } from './address-types'
import type { WorkflowSource } from './graph'
import type { DryRunOptions, RunOptions } from './options'
import type { CompileResult, DryRunResult, StressResult, VerifyResult } from './results'
import type {
  ConfirmListOptions,
  ConfirmListResult,
  ConfirmOptions,
  ConfirmResult,
  ListChoices,
  Source,
  SourceChoices,
} from './source-types'

/**
 * Checks a workflow and computes its bundle id, like `phat compile`. Mistakes are returned as diagnostics.
 *
 * @example
 * const { ok, bundleId, diagnostics } = await compile(flow)
 */
export async function compile(workflow: WorkflowSource): Promise<CompileResult> {
  return (await import('./run/compile')).compileWorkflow(workflow)
}

/**
 * Confirms how a response is read, like `phat confirm`, and returns the settings of its reader. Whatever `choices` leaves out is proposed,
 * or returned as a question. A URL is requested only with `live`.
 * @throws {RangeError} if a choice is unknown or invalid.
 *
 * @example
 * const source = await confirmSource({ response: 'Wallet,Balance\nHot,10\nCold,5\nTotal,15\n' }, { value: 'Balance', take: 'all' })
 * if (source.ok) flow.add('balances', bricks.csv.v6(source.settings, { value: api.text }))
 */
export async function confirmSource(source: Source, choices: SourceChoices = {}, options: ConfirmOptions = {}): Promise<ConfirmResult> {
  return (await import('./run/confirm-source')).confirmResponse(source, choices, options)
}

/**
 * Finds out what is at an address, like `phat confirm`, and returns a workflow that reads its price. Whatever `choices` leaves out is
 * proposed, or returned as a question. The chain is read only with `live`.
 * @throws {RangeError} if a choice is unknown or invalid, or the workflow has no such Sources brick.
 *
 * @example
 * const price = await confirmAddress({ chain: 'eip155:1', address: token }, {}, { live: true, rpcUrls: [node] })
 * if (price.ok) await writeFile('feed.json', JSON.stringify(price.workflow))
 */
export async function confirmAddress(
  source: { chain: string; address: string },
  choices: AddressChoices = {},
  options: ConfirmAddressOptions = {},
): Promise<ConfirmAddressResult> {
  return (await import('./run/confirm-address')).confirmContract(source, choices, options)
}

/**
 * Confirms the list that a workflow’s Safe calls brick pays, like `phat confirm`, for that brick’s token and decimals.
 * @throws {RangeError} if a choice is invalid, or the workflow has no such list.
 *
 * @example
 * const list = await confirmList(flow, { currency: ['USD'] }, { response: await readFile('invoices.csv', 'utf8') })
 * if (list.ok) await writeFile('payouts.json', JSON.stringify(list.workflow))
 */
export async function confirmList(
  workflow: WorkflowSource,
  choices: ListChoices = {},
  options: ConfirmListOptions = {},
): Promise<ConfirmListResult> {
  return (await import('./run/confirm-list')).confirmPayList(workflow, choices, options)
}

/**
 * Runs a workflow with a simulated committee, like `phat dry-run`. It writes and sends nothing, and uses the network only with `live`.
 * @throws {RangeError} if an option is out of range, or names a brick or source that the workflow does not have.
 *
 * @example
 * const run = await dryRun(flow, { replies: { 'https://api.example.com/price': { json: { usd: '3000.5' } } }, faults: { lie: 2 } })
 * run.agreed // => { agree: { value: '3000.5' } }
 */
export async function dryRun(workflow: WorkflowSource, options: DryRunOptions = {}): Promise<DryRunResult> {
  return (await import('./run/dry-run')).dryRunWorkflow(workflow, options)
}

/**
 * Runs a workflow once, then corrupts the replies of that run and reports which corruptions reach the chain, like `phat stress`.
 *
 * @example
 * const { verdict, reached } = await stress(flow, { recording })
 */
export async function stress(workflow: WorkflowSource, options: RunOptions = {}): Promise<StressResult> {
  return (await import('./run/stress')).stressWorkflow(workflow, options)
}

/**
 * Replays a run from its parsed evidence file and checks every signature, like `phat verify`. It needs no server or network.
 *
 * @example
 * const { ok, checks } = await verify(JSON.parse(await readFile('evidence.json', 'utf8')))
 */
export async function verify(evidence: unknown): Promise<VerifyResult> {
  return (await import('./run/verify')).verifyRun(evidence)
}
