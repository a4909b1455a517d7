import { decodeFunctionData, encodeFunctionResult, type Hex, pad, zeroAddress, zeroHash } from 'viem'
import { encodeSafePayload, type SafePayload } from '../../../../bricks/kit/safe/payload'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { KeyRecord } from '../../../protocol/settle/safe-batch/batch'
import { graphOf, SAFE, VAULT } from '../../../workflow/compile/safe-calls.fixture'

const FINAL_S = 100
const UNUSED: KeyRecord = { atS: 0, run: pad('0x00', { size: 13 }), callsHash: pad('0x00', { size: 14 }) }

/** The records of a key that the Safe has marked as done, in a final block and in a later one. */
export const DONE = { final: { ...UNUSED, atS: FINAL_S - 1 }, mined: { ...UNUSED, atS: FINAL_S + 1 } }

interface ModuleState {
  records?: Iterable<readonly [Hex, KeyRecord]>
  grant?: { forwarder: Hex; rulesHash: Hex }
  allowance?: { limit: bigint; spent: bigint; periodS: number; sinceS: number }
}

/** A chain whose Safe module has this state for every job. */
export function chainWithModule({ records = [], grant, allowance }: ModuleState = {}) {
  const used = new Map(records)
  return {
    settings: { id: 'eip155:1' },
    head: async () => ({ number: 1n, timeMs: (FINAL_S + 1) * 1_000 }),
    final: async () => ({ number: 0n, timeMs: FINAL_S * 1_000 }),
    async call({ data }: { data: Hex }): Promise<Hex | null> {
      const { functionName, args } = decodeFunctionData({ abi, data })
      if (functionName === 'doneBy')
        return encodeFunctionResult({ abi, functionName, result: args[2].map((key) => used.get(key) ?? UNUSED) })
      if (functionName === 'grantOf')
        return encodeFunctionResult({ abi, functionName, result: [grant?.forwarder ?? zeroAddress, grant?.rulesHash ?? zeroHash, 0n] })
      return functionName === 'allowanceOf' && allowance ? encodeFunctionResult({ abi, functionName, result: allowance }) : null
    },
  }
}

/** The report of the step `pay` that carries this batch. */
export const batchReportOf = (batch: Partial<SafePayload>) => ({
  node: 'pay',
  slot: 0,
  chain: 'eip155:1',
  receiver: SAFE_CALLS_ADDRESS,
  payload: encodeSafePayload({ safe: SAFE, job: zeroHash, run: pad('0x01', { dir: 'right' }), rules: [], items: [], ...batch }),
})

const ONE_PAYMENT = { safe: SAFE, job: 'bonus', calls: [{ action: 'pay', allowance: '10', to: VAULT, amount: '1' }] }

/** A workflow whose step `pay` takes its id from the state. */
export const countedIdGraph = graphOf({ start: ['manual@1'], count: ['counter@1'], pay: ['safe-calls@3', ONE_PAYMENT] }, [
  'start.run > count.run',
  'count.value > pay.onceId',
])
