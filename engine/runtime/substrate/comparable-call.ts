import { readCallPayload } from '../../../bricks/kit/substrate/call-payload'

/**
 * Whether a report’s payload is compared with the call that its run’s mark stands for. A feed keeps its newest value, and a call on behalf of
 * another account can fail within a batch that was executed.
 */
export function isComparableCall(payload: string): boolean {
  const call = readCallPayload(payload)
  return call !== undefined && !call.onBehalfOf
}
