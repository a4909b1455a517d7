import type { PortValues } from '../../../bricks/kit'
import { type AfterWriteInput, evaluateAfterWrite, outputsOfResult } from '../../protocol/attest/after-write'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { own } from '../../protocol/evaluate/inputs'
import { inputTypesOf } from '../../protocol/evaluate/program'
import { filterFieldsOf } from '../../workflow/compile/pay-list/filter-fields'
import { findBrick } from '../../workflow/compile/resolve'

const PLACEHOLDER_TRANSACTION = `0x${'0'.repeat(64)}`
const ASSUMED = 'A dry run assumes that the write is delivered, and gives the steps after it a placeholder transaction.'

/** Adds the steps after each write to a dry run’s tail, as if the write were delivered. Pinned outputs replace that assumption. */
export async function assumeDelivery(tail: TailResult, input: Omit<AfterWriteInput, 'traces'>): Promise<TailResult> {
  const { plan, types } = input.bundle.content
  let result = tail
  for (const write of plan.steps.filter(({ id }) => plan.steps.some(({ after }) => after === id))) {
    const trace = own(tail.traces, write.id)
    // The run was asked to stop before this write.
    if (!trace) continue
    const isDue = tail.reports.some(({ node }) => node === write.id)
    const isAssumed = isDue && Object.keys(trace.outputs).length === 0
    const filterFields = filterFieldsOf(plan.steps, input.catalogue, write.id)
    const context = { config: write.config, inputs: trace.inputs, inputTypes: inputTypesOf(write, types), filterFields }
    const assumed = (): PortValues => ({
      ...findBrick(input.catalogue, write.brick, write.version)?.settle?.assumeDelivered?.(context),
      ...outputsOfResult({ kind: 'delivered', transaction: PLACEHOLDER_TRANSACTION, outputs: {} }),
    })
    const outputs = isAssumed ? assumed() : isDue ? trace.outputs : {}
    const { traces, blocked } = await evaluateAfterWrite({ ...input, traces: tail.traces }, write.id, outputs)
    const [{ fault } = { fault: undefined }] = blocked
    result = {
      ...result,
      ...(fault &&
        result.code === undefined && {
          code: fault.code,
          reason: `A step after the write failed. ${fault.message}`,
          remedy: fault.remedy,
        }),
      traces: { ...result.traces, ...traces, ...(isAssumed && { [write.id]: { ...trace, outputs, reason: ASSUMED } }) },
    }
  }
  return result
}
