import { concatHex, encodeDeployData, type Hex, size, zeroAddress } from 'viem'
import { phatFeedAbi } from '../../contracts/abi.gen'
import { phatFeedBytecode } from '../../contracts/bytecode.gen'
import { GAS_PER_FEED } from '../attest/group-call'
import { assemble, type Instruction } from './assemble'
import { encodeFeedWrite } from './encode'

/**
 * Encodes a deployless call: init code for an `eth_call` without `to`. It creates a feed whose forwarder is itself, and makes the feed’s
 * first write with `gasLimit`. It returns the gas that the write used as one word, or 0 if the creation or the write failed.
 */
export function encodeFeedProbe(gasLimit: number): Hex {
  const payload = encodeFeedWrite(1n, 1_000n)
  const creation = encodeDeployData({ abi: phatFeedAbi, bytecode: phatFeedBytecode, args: [zeroAddress, 0, ''] })
  const forwarderOffset = size(payload) + size(phatFeedBytecode)
  const steps: Instruction[][] = [
    // Copy the payload and the creation code, which follow this program, to memory.
    [size(payload) + size(creation), 'DUP1', 'CODESIZE', 'SUB', 0, 'CODECOPY'],
    // Replace the constructor’s first argument, and create the feed. Stack: feed.
    ['ADDRESS', forwarderOffset, 'MSTORE', size(creation), size(payload), 0, 'CREATE'],
    // Call the feed. Stack: feed, gas before, success.
    ['GAS', 0, 0, size(payload), 0, 0, 'DUP7', gasLimit, 'CALL'],
    // Compute (gas before − gas after) × success × (feed ≠ 0).
    ['SWAP1', 'GAS', 'SWAP1', 'SUB', 'MUL', 'SWAP1', 'ISZERO', 'ISZERO', 'MUL'],
    [0, 'MSTORE', 32, 0, 'RETURN'],
  ]
  return concatHex([assemble(steps.flat()), payload, creation])
}

/**
 * Encodes a deployless call that returns the gas of the operations which dominate a feed’s round: the first access to an account, the first
 * read of a storage slot, and filling an empty slot. A feed that the call itself created would hide the price of first accesses.
 */
export const encodeStorageProbe = (): Hex =>
  assemble([
    'GAS',
    0xfeed_feed,
    'EXTCODESIZE',
    'POP',
    0,
    'SLOAD',
    'POP',
    1,
    1,
    'SSTORE',
    'GAS',
    'SWAP1',
    'SUB',
    0,
    'MSTORE',
    32,
    0,
    'RETURN',
  ])

/** What the storage probe returns under Prague’s rules. */
const PRAGUE_STORAGE_GAS = 26_818

/** Scales a feed’s reserve with the storage probe’s result. A result below Prague’s shows another way of metering, which gets the max. */
export const gasPerFeedFor = (storageGas: number): number =>
  storageGas < PRAGUE_STORAGE_GAS
    ? GAS_PER_FEED.max
    : Math.min(Math.ceil((GAS_PER_FEED.min * storageGas) / PRAGUE_STORAGE_GAS), GAS_PER_FEED.max)
