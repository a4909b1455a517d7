import { Fault } from '../../../../../bricks/kit'
import { TransactionRejected } from '../../../../protocol/settle/rejections/rejected'

/** The faults whose code identifies their cause. The remedy of any other, such as `chain_refused`, would be a guess. */
const EXPLAINED_CODES = new Set([
  ...['chain_id_mismatch', 'finality_tag_unsupported', 'contract_mismatch', 'http_refused_address'],
  ...['fee_above_cap', 'fee_kind_unsupported', 'chain_check_too_expensive'],
  ...['signer_unreachable', 'signer_refused', 'signer_wrong'],
])

/** Describes why a step failed, with a remedy only if the cause is known. */
export function describeFailure(error: unknown): string {
  const { code, message, remedy } = Fault.from(error)
  const isExplained = error instanceof TransactionRejected ? error.rejection.class !== 'unknown' : EXPLAINED_CODES.has(code)
  return isExplained ? `${message} ${remedy}` : message
}

/** Builds the fault of a failed step. Its message states what was observed, and the remedy does not guess at a cause. */
export const checkFault = (message: string): Fault =>
  new Fault('chain_check_failed', message, { remedy: 'If the cause is not clear from the report, paste the report into a bug report.' })

/** Thrown by a step that could not be carried out, and so has neither passed nor failed. */
export class NotTested extends Error {
  override readonly name = 'NotTested'
}

/** @throws {NotTested} once the check has been asked to stop. */
export function throwIfStopped(signal: AbortSignal): void {
  if (signal.aborted) throw new NotTested('The check was stopped.')
}
