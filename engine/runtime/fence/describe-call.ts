import { formatUnits, type Hex, toFunctionSelector, zeroAddress } from 'viem'
import type { SettleAccount } from '../../../bricks/kit'
import type { SafeCall } from '../../../bricks/kit/safe/payload'
import { reportOfPayload } from '../../protocol/settle/payload/work'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { accountOf } from '../../workflow/compile/accounts'
import type { Catalogue } from '../../workflow/compile/resolve'

const MAX_SHOWN_WORDS = 6
const MAX_SHOWN_CALLS = 3
const TRANSFER = /^0xa9059cbb0{24}([0-9a-f]{40})([0-9a-f]{64})$/

/** Describes a call with the names and decimals of a workflow, as in “pay(7) to 0x…” or “12.5 tokens to 0x…”. */
export function describeCall(content: BundleContent, catalogue: Catalogue, call: { receiver: string; payload: Hex }): string {
  const batch = batchOf(call)
  if (batch) {
    const point = content.settlements.find(({ account }) => account?.safe === batch.safe && account.job === batch.job)
    const account = point && accountOf(content, catalogue, point.node)
    const calls = batch.items.flatMap((item) => item.calls)
    const shown = calls.slice(0, MAX_SHOWN_CALLS).map((one) => describeSafeCall(one, account))
    return `${shown.join(', ')}${calls.length > shown.length ? ` and ${calls.length - shown.length} more` : ''}`
  }
  const report = reportOfPayload(call.payload)
  const payload = report ? call.payload.slice(0, 10) + report.slice(2) : call.payload
  const signatures = content.settlements.flatMap((point) => (point.call ? [] : point.interface))
  return `${formatCalldata(payload, signatures)} to ${call.receiver}`
}

function describeSafeCall({ to, value, data }: SafeCall, account: SettleAccount | undefined): string {
  const decimalsOf = (asset: Hex) => account?.allowances.find((one) => one.asset === asset)?.decimals
  if (data === '0x') return `${formatUnits(value, decimalsOf(zeroAddress) ?? 18)} coins to ${to}`
  const [, recipient, amount] = TRANSFER.exec(data) ?? []
  const decimals = decimalsOf(to)
  if (amount && decimals !== undefined) return `${formatUnits(BigInt(`0x${amount}`), decimals)} tokens to 0x${recipient}`
  return `${formatCalldata(
    data,
    account?.calls.flatMap(({ signature }) => signature ?? []),
  )} to ${to}`
}

/** Formats calldata as its function’s name or selector and its first words, with small numbers in decimal. Any other payload is shortened. */
export function formatCalldata(payload: string, signatures: readonly string[] = []): string {
  if (payload.length % 64 !== 10) return payload.length > 138 ? `${payload.slice(0, 138)}…` : payload
  const selector = payload.slice(0, 10)
  const name = signatures.find((signature) => toFunctionSelector(signature) === selector)?.split('(')[0] ?? selector
  const words = (payload.slice(10).match(/.{64}/g) ?? []).map((word) =>
    word.startsWith('0'.repeat(32)) ? BigInt(`0x${word}`).toString() : `0x${word.replace(/^0{24}/, '')}`,
  )
  return `${name}(${words.slice(0, MAX_SHOWN_WORDS).join(', ')}${words.length > MAX_SHOWN_WORDS ? ', …' : ''})`
}
