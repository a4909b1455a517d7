import { randomUUID } from 'node:crypto'
import { probeChain, probeFeatures, readClientVersions } from '../../../../adapters/evm'
import { ANCHOR_ADDRESS } from '../../../../contracts/addresses.gen'
import type { Chain, Receipt, Signer } from '../../../../interfaces'
import { chainNumber } from '../../../../protocol/attest/families'
import { describeKeptState, measureKeptState } from '../measure-kept-state'
import { TRIAL_VALUE, trialDeployment } from '../trial-deployment'
import { type CheckAccount, openCheckAccount } from './check-account'
import { type CheckCost, estimateCheckCost } from './check-cost'
import { checkCall, checkEvent, checkFeed, checkRevert } from './check-deliveries'
import { describeFailure, NotTested, throwIfStopped } from './check-fault'
import { checkFinality } from './check-finality'
import { checkBalance, checkSigner } from './check-relayer'
import { checkReplacement } from './check-replacement'
import { type CheckReport, type StepName, type StepResult, toCheckReport } from './check-report'
import { checkRpcNodes } from './check-rpc-nodes'

/** Options of `checkChain`. */
export interface ChainCheckOptions {
  /** The client of the account that pays. Nothing else may send from that account during the check, so it must not be the relayer. */
  chain: Chain
  /** The relayer’s client. It signs once, and sends nothing. */
  relayer: Chain
  /** Calls single nodes, so it must not skip one that has just failed. */
  fetch: typeof fetch
  registrars: readonly Signer[]
  /** Replaces the estimated cost limit. */
  maxCostWei?: bigint | undefined
  finalityTimeoutMs: number
  /** Stops the check once the transaction in progress is mined. */
  signal: AbortSignal
  /** Called once, before anything is sent. It throws to decline. */
  confirm(cost: CheckCost & { balanceWei: bigint }): Promise<void>
  onProgress(line: string): void
}

/**
 * Tries a chain’s whole path with a trial deployment on its newest anchor: a feed, a call, a revert, an event, a replacement and finality.
 * It then tries each RPC node, and the relayer’s balance and signer. A failed step is a result, and the steps that do not depend
 * on it still run.
 * @throws whatever `confirm` throws. Nothing has been sent then.
 */
export async function checkChain(options: ChainCheckOptions): Promise<CheckReport> {
  const { chain, relayer, fetch, finalityTimeoutMs, signal, onProgress } = options
  const { settings } = chain
  const steps: StepResult[] = []
  let account: CheckAccount | undefined

  async function step(name: StepName, work: () => Promise<string>): Promise<void> {
    const startMs = performance.now()
    const sentBefore = account?.transactions.length ?? 0
    const outcome = await work().then(
      (detail) => ({ status: 'passed' as const, detail }),
      (error: unknown) =>
        error instanceof NotTested
          ? { status: 'not_tested' as const, detail: error.message }
          : { status: 'failed' as const, detail: describeFailure(error) },
    )
    const transactions = account?.transactions.slice(sentBefore) ?? []
    steps.push({ name, ...outcome, ms: Math.round(performance.now() - startMs), transactions })
    onProgress(`${name}: ${outcome.status.replace('_', ' ')}`)
  }

  const clients = await readClientVersions(settings, { fetch })
  let plan: Awaited<ReturnType<typeof planCheck>> | undefined
  await step('node', async () => {
    plan = await planCheck(options)
    return plan.summary
  })
  if (!plan) return toCheckReport({ chain, clients, steps })
  const { trial, cost, balanceWei } = plan
  await options.confirm({ ...cost, balanceWei })

  account = openCheckAccount(chain, cost)
  const context = { chain, account, trial, signal }
  let write: Receipt | undefined
  await step('feed', async () => {
    write = await checkFeed(context)
    return `The feed ${trial.feed} returns the value ${TRIAL_VALUE} that was written to it.`
  })
  const stepUnlessStopped = (name: StepName, work: () => Promise<string>) =>
    step(name, async () => {
      throwIfStopped(signal)
      return work()
    })
  const stepAfterFeed = (name: StepName, work: (write: Receipt) => Promise<string>) =>
    stepUnlessStopped(name, async () => {
      if (!write) throw new NotTested('It needs the feed.')
      return work(write)
    })
  await stepAfterFeed('call', () => checkCall(context))
  await stepAfterFeed('revert', () => checkRevert(context))
  await stepAfterFeed('event', (receipt) => checkEvent(context, receipt))
  await stepAfterFeed('replacement', () => checkReplacement(context))
  await step('cleanup', async () => {
    await context.account.cancelPending()
    return 'The account has no pending transaction.'
  })
  await stepAfterFeed('finality', (receipt) => checkFinality(chain, receipt, { timeoutMs: finalityTimeoutMs, signal, onProgress }))
  const isFinal = steps.some(({ name, status }) => name === 'finality' && status === 'passed')
  await stepUnlessStopped('failover', () => checkRpcNodes(context, { fetch, write, isFinal, finalityTimeoutMs }))
  await stepUnlessStopped('relayer', () => checkBalance(relayer))
  await stepUnlessStopped('signer', () => checkSigner(relayer))
  return toCheckReport({ chain, clients, steps, generation: trial.generation, cost })
}

/** Runs the probes that cost nothing, chooses the anchor and estimates the cost. */
async function planCheck({ chain, fetch, registrars, maxCostWei }: ChainCheckOptions) {
  const { settings } = chain
  await probeChain(settings, { fetch })
  const { warnings } = await probeFeatures(settings.rpcUrls[0] ?? '', chainNumber(settings.id), { fetch })
  const kept = settings.local ? [] : await Promise.all(settings.rpcUrls.map((url) => measureKeptState(settings.id, url, fetch)))
  const generation = (await chain.code(ANCHOR_ADDRESS)) === '0x' ? 1 : 2
  // Each check has a new deployment, so that it also sends the largest transaction, which creates a feed.
  const trial = trialDeployment(settings, registrars, { generation, name: `phat.check/1 ${randomUUID()}` })
  const estimate = await estimateCheckCost(chain, trial)
  return {
    trial,
    cost: { ...estimate, limitWei: maxCostWei ?? estimate.limitWei },
    balanceWei: await chain.balanceWei(chain.relayer),
    summary: ['The chain id, the finality tag and the contracts match the settings.', ...kept.map(describeKeptState), ...warnings].join(
      ' ',
    ),
  }
}
