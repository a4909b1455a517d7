import { bytesToHex, type Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { checkedCallData } from '../../../../bricks/kit/substrate/call-payload-data'
import type { Metadata } from '../../../../bricks/kit/substrate/metadata'
import type { SubstrateChain } from '../../../interfaces'
import { encodeMark, type Mark } from '../../../protocol/polkadot/feed-value'
import type { CallComparison, SignedCall } from '../results/compare-call'
import { findMarkOfRun, nullIfPruned } from './past-marks'

/** An account without a collection splits its mark after this many bytes. */
const UNSPLIT_MARK_BYTES = 28

/** Implements `TargetReader.compareCall` for Substrate chains, where one extrinsic carries both a run’s mark and its calls. */
export async function compareMarkedCall(chain: SubstrateChain, call: SignedCall, lostUntilMs = 0): Promise<CallComparison> {
  const { anchor, payload, report } = call
  const found = await findMarkOfRun(chain, { anchor, receiver: report.receiver }, report.run)
  if (!found) return { verdict: 'unknown', hash: '' }
  const { mark, number } = found
  const verdict = await compareInBlock(chain, number, mark, payload).catch(nullIfPruned)
  const isOtherReport = mark.observedAtMs !== Number(report.observedAt)
  // Without that extrinsic, the mark’s time identifies the report, unless a lost one may have been dated by the same message or event.
  const isOwnMark = !isOtherReport && mark.observedAtMs > lostUntilMs
  return { verdict: verdict ?? (isOwnMark ? 'same' : 'unknown'), hash: '', isOtherReport }
}

async function compareInBlock(chain: SubstrateChain, number: number, mark: Mark, payload: Hex): Promise<'same' | 'different' | null> {
  const [parent, block] = await Promise.all([chain.blockHash(number - 1), chain.blockHash(number)])
  if (!parent || !block) return null
  const [{ metadata }, extrinsics] = await Promise.all([chain.runtimeAt(parent), chain.extrinsics(block)])
  const data = encodeIfKnown(metadata, payload)
  if (!data) return null
  const markStart = encodeMark(mark).slice(2, 2 + 2 * UNSPLIT_MARK_BYTES)
  // Anyone can add an extrinsic with these bytes, so all that have the mark must agree.
  const results = new Set(extrinsics.filter((one) => one.includes(markStart)).map((one) => one.includes(data, one.indexOf(markStart))))
  return results.size !== 1 ? null : results.has(true) ? 'same' : 'different'
}

function encodeIfKnown(metadata: Metadata, payload: Hex): string | undefined {
  try {
    return bytesToHex(checkedCallData(metadata, payload)).slice(2)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return undefined
  }
}
