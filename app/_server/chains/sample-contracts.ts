import type { Abi, AbiParameter } from 'viem'
import type { ChainInfo } from '@/app/_schemas'
import {
  type Chain,
  SAMPLE_CONSUMERS,
  SAMPLE_CONSUMERS_CHAIN,
  sampleAnyApiConsumerAbi,
  sampleCreReceiverAbi,
  sampleFunctionsConsumerAbi,
  sampleOperatorAbi,
  samplePayoutAbi,
  sampleReceiverAbi,
  sampleTokenAbi,
  sampleUpkeepAbi,
  sampleVrfConsumerAbi,
} from '@/engine/server'

/**
 * The callbacks that deliver answers. The editor does not offer them: only a router or an operator contract can call them, and the Answer
 * brick calls the operator’s itself.
 */
const ANSWER_FUNCTIONS = /^(fulfill|handleOracleFulfillment|rawFulfillRandomWords)/

/** The sample consumers of the local chain, by the names that pages show. */
export const NAMED_CONSUMERS = [
  { name: 'Sample payout', address: SAMPLE_CONSUMERS.payout, abi: samplePayoutAbi },
  { name: 'Sample upkeep', address: SAMPLE_CONSUMERS.upkeep, abi: sampleUpkeepAbi },
  { name: 'Sample Functions consumer', address: SAMPLE_CONSUMERS.functions, abi: sampleFunctionsConsumerAbi },
  { name: 'Sample Any API consumer', address: SAMPLE_CONSUMERS.anyApi, abi: sampleAnyApiConsumerAbi },
  { name: 'Sample operator', address: SAMPLE_CONSUMERS.operator, abi: sampleOperatorAbi },
  { name: 'Sample VRF consumer', address: SAMPLE_CONSUMERS.vrf, abi: sampleVrfConsumerAbi },
  { name: 'Sample CRE receiver', address: SAMPLE_CONSUMERS.cre, abi: sampleCreReceiverAbi },
] as const

/** Lists the sample contracts for trying reads, writes and requests, with the Solidity signatures of their functions and events. */
export function samplesOf({ id, samples }: Chain['settings']): ChainInfo['samples'] {
  if (!samples) return []
  return [
    { name: 'Sample token', address: samples.token, abi: sampleTokenAbi },
    { name: 'Sample receiver', address: samples.receiver, abi: sampleReceiverAbi },
    ...(id === SAMPLE_CONSUMERS_CHAIN ? NAMED_CONSUMERS : []),
  ].map(({ name, address, abi }) => ({ name, address, abi: signaturesOf(abi) }))
}

function signaturesOf(abi: Abi): string[] {
  return abi.flatMap((item): string[] => {
    if (item.type === 'event') return [`event ${item.name}(${listOf(item.inputs)})`]
    if (item.type !== 'function' || ANSWER_FUNCTIONS.test(item.name)) return []
    const mutability = item.stateMutability === 'nonpayable' ? '' : ` ${item.stateMutability}`
    return [
      `function ${item.name}(${listOf(item.inputs)})${mutability}${item.outputs.length > 0 ? ` returns (${listOf(item.outputs)})` : ''}`,
    ]
  })
}

const listOf = (parameters: readonly (AbiParameter & { indexed?: boolean | undefined })[]): string =>
  parameters.map(({ name, type, indexed }) => `${type}${indexed ? ' indexed' : ''}${name ? ` ${name}` : ''}`).join(', ')
