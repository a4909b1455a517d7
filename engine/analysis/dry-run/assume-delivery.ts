import type { PortValues } from '../../../bricks/kit'
import { LOCAL_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { withTotal } from '../../../bricks/kit/safe/summary'
import { type AfterWriteInput, evaluateAfterWrite, outputsOfResult } from '../../protocol/attest/after-write'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { withOneLineOutputs } from '../../protocol/attest/write-result'
import { own } from '../../protocol/evaluate/inputs'
import { inputTypesOf } from '../../protocol/evaluate/program'
import { symbolOf } from '../../protocol/settle/profiles/coin-symbols'
import { describeTotal } from '../../protocol/settle/safe-batch/amounts'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import { accountOf } from '../../workflow/compile/accounts'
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
      ...withOneLineOutputs(findBrick(input.catalogue, write.brick, write.version)?.settle?.assumeDelivered?.(context) ?? {}),
      ...outputsOfResult({ kind: 'delivered', transaction: PLACEHOLDER_TRANSACTION, outputs: {} }),
    })
    const outputs = isAssumed ? withAssumedTotal(assumed(), write.id, tail, input) : isDue ? trace.outputs : {}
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

/** Adds the total to a payment’s summary, as a run does. A dry run does not read the Safe, so it knows neither symbols nor allowances. */
function withAssumedTotal(outputs: PortValues, node: string, { reports }: TailResult, input: Omit<AfterWriteInput, 'traces'>): PortValues {
  const { content } = input.bundle
  const port = content.settlements.find((point) => point.node === node)?.outcomePort
  const summary = port !== undefined && outputs[port]
  const account = typeof summary === 'string' && accountOf(content, input.catalogue, node)
  if (!account || port === undefined) return outputs
  const items = reports.flatMap((report) => (report.node === node && batchOf(report)?.items) || [])
  const calls = items.flatMap((item) => item.calls)
  const coin = symbolOf(account.chain, account.chain === LOCAL_CHAIN)
  return { ...outputs, [port]: withTotal(summary, describeTotal(account, calls, coin)) }
}
