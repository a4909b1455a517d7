import type { OutputTypes } from './ports'

/**
 * The outputs that tell later steps what became of a write. The engine provides their values from final blocks: `delivered` with
 * `transaction`, or `failed` with `reason`.
 */
export const RESULT_OUTPUTS = { delivered: 'signal', transaction: 'text', failed: 'signal', reason: 'text' } satisfies OutputTypes

/** The result outputs of a failed write. All others have a value only if the write is delivered. */
export const FAILURE_OUTPUTS: readonly string[] = ['failed', 'reason']
