import { formatUnits, type Hex, zeroAddress, zeroHash } from 'viem'
import { Fault, type SettleAccount } from '../../../bricks/kit'
import type { SafeCall } from '../../../bricks/kit/safe/payload'
import { describeCall, formatArgument } from '../../protocol/attest/describe-call'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import { accountOf } from '../../workflow/compile/accounts'
import { isPrepared, type LoadedRun, withVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { loadBatchNames } from '../runs/safe/batch-names'
import type { ReportRef } from './checks/choose-retry'
import type { CaseDeps } from './deps'

type Deps = Pick<CaseDeps, 'store' | 'catalogue'>

/** One call of a signed report. */
export interface StoredCall {
  /** Null if the call has no id. Only its hash is known once the run that first signed it has been pruned. */
  id: string | null
  /** The recipient of a payment, or else the contract. */
  to: string
  /** What the call sends, in whole units. The asset is zero for the chain’s coin. */
  payment?: { amount: string; asset: Hex }
  /** The decoded call, unless it is a plain payment. */
  call?: string
}

/** The calls of a signed report, and the Safe that makes them, if any. */
export interface StoredCalls {
  calls: StoredCall[]
  account: (SettleAccount & { node: string }) | undefined
}

/** Decodes the values that a retry would sign again. @throws {Fault} `retry_refused` if the deployment no longer has the report. */
export async function readStoredCalls(deps: Deps, deployment: Hex, ref: ReportRef): Promise<StoredCalls> {
  const run = await deps.store.run(ref.run)
  const loaded = run?.deploymentId === deployment ? await withVersion(deps, run) : null
  const report = loaded && (await findReport(deps, loaded, ref))
  if (!loaded || !report)
    throw new Fault('retry_refused', 'The run has no stored report in that slot.', { remedy: 'Reload the deployment’s open items.' })
  const { content } = loaded.bundle
  const batch = batchOf(report)
  if (!batch) {
    const write = content.settlements.find(({ node }) => node === report.node)
    const signatures = (write ? [write] : content.settlements).map((one) => one.interface)
    const call = write?.call ? `${write.call.name} ${report.payload}` : formatCalldata(report.payload, signatures)
    return { calls: [{ id: null, to: report.receiver, call }], account: undefined }
  }
  const write = content.settlements.find(({ account }) => account?.safe === batch.safe && account.job === batch.job)
  const account = write && accountOf(content, deps.catalogue, write.node)
  const ids = report.node === undefined ? undefined : (await loadBatchNames(deps, loaded, ref.slot)).ids
  const calls = batch.items.flatMap(({ key, calls }) =>
    calls.map((call) => ({ id: key === zeroHash ? null : (ids?.get(key) ?? key), ...describeSafeCall(call, account) })),
  )
  return { calls, account: write && account && { ...account, node: write.node } }
}

/** A call that was recovered from nodes has no `node`, because its run cannot be replayed. */
async function findReport(
  deps: Deps,
  loaded: LoadedRun,
  ref: ReportRef,
): Promise<{ receiver: string; payload: Hex; node?: string } | undefined> {
  const recovered = (await deps.store.recoveredCall(ref))?.call
  if (recovered) return { receiver: recovered.report.receiver, payload: recovered.payload }
  if (!isPrepared(loaded) || !(await deps.store.agreement(ref.run))) return undefined
  return (await outcomeOf(deps, loaded)).reports.find(({ slot }) => slot === ref.slot)
}

const TRANSFER = /^0xa9059cbb0{24}([0-9a-f]{40})([0-9a-f]{64})$/
const COIN_DECIMALS = 18

function describeSafeCall({ to, value, data }: SafeCall, account: SettleAccount | undefined): Omit<StoredCall, 'id'> {
  const decimalsOf = (asset: Hex) => account?.allowances.find((one) => one.asset === asset)?.decimals
  const coins = { amount: formatUnits(value, decimalsOf(zeroAddress) ?? COIN_DECIMALS), asset: zeroAddress }
  if (data === '0x') return { to, payment: coins }
  const [, recipient, units] = TRANSFER.exec(data) ?? []
  const decimals = decimalsOf(to)
  const isTransfer = units !== undefined && decimals !== undefined && value === 0n
  if (isTransfer) return { to: `0x${recipient}`, payment: { amount: formatUnits(BigInt(`0x${units}`), decimals), asset: to } }
  const signatures = account?.calls.flatMap(({ signature }) => signature ?? []) ?? []
  return { to, call: formatCalldata(data, signatures), ...(value > 0n && { payment: coins }) }
}

/** Nothing is shortened, because the owner signs all of it. */
function formatCalldata(data: Hex, signatures: readonly string[]): string {
  const [decoded] = signatures.flatMap((signature) => describeCall(signature, data) ?? [])
  if (!decoded) return data
  const args = decoded.args.map(({ name, value }) => (name ? `${name}: ${formatArgument(value)}` : formatArgument(value)))
  return `${decoded.name}(${args.join(', ')})`
}
