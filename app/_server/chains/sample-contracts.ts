import type { ChainInfo } from '@/app/_schemas'
import { type Chain, sampleReceiverAbi, sampleTokenAbi } from '@/engine/server'

type Abi = typeof sampleReceiverAbi | typeof sampleTokenAbi
interface Parameter {
  name: string
  type: string
  indexed?: boolean
}

/** The contracts to try reads and writes with, by name, each with its functions and events as Solidity writes them. */
export const samplesOf = ({ samples }: Chain['settings']): ChainInfo['samples'] =>
  samples
    ? [
        { name: 'Sample token', address: samples.token, abi: signaturesOf(sampleTokenAbi) },
        { name: 'Sample receiver', address: samples.receiver, abi: signaturesOf(sampleReceiverAbi) },
      ]
    : []

function signaturesOf(abi: Abi): string[] {
  return abi.flatMap((item): string[] => {
    if (item.type === 'event') return [`event ${item.name}(${listOf(item.inputs)})`]
    if (item.type !== 'function') return []
    const reads = item.stateMutability === 'nonpayable' ? '' : ` ${item.stateMutability}`
    return [`function ${item.name}(${listOf(item.inputs)})${reads}${item.outputs.length > 0 ? ` returns (${listOf(item.outputs)})` : ''}`]
  })
}

const listOf = (parameters: readonly Parameter[]): string =>
  parameters.map(({ name, type, indexed }) => `${type}${indexed ? ' indexed' : ''}${name === '' ? '' : ` ${name}`}`).join(', ')
