import { type Abi, decodeErrorResult, type Hex, parseAbi } from 'viem'
import { truncate } from '../../../bricks/kit'
import { anchorAbi, feedAbi, feedGroupAbi, forwarderAbi, oracleAnchorAbi, phatFeedAbi, randomnessAbi } from '../../contracts/abi.gen'

/** Why a call failed in the EVM. */
export interface Revert {
  /** `no_code`: the address has no contract. `unknown`: the call failed, and its cause could not be reproduced. */
  kind: 'error' | 'panic' | 'custom' | 'empty' | 'out_of_gas' | 'no_code' | 'unknown'
  /** One line for users. It may hold the contract’s own text, which is cleaned of control characters and truncated. */
  reason: string
  /** The raw revert data, truncated to 1 kB. */
  data: Hex
  /** For `out_of_gas`: the gas with which the call succeeds, if it could be measured. */
  gasNeeded?: number | undefined
  /** For `unknown`: why the same call fails from another account, if the node rejects the forwarder as a sender. */
  otherSenderReason?: string | undefined
}

/** How nodes report too little gas. The last four wordings are pallet-revive’s, where gas also pays for storage deposits. */
export const OUT_OF_GAS =
  /out ?of ?gas|gas required exceeds|not enough gas supplied|StorageDepositLimitExhausted|Invalid call: Payment|more than the allowed weight/i

/** The reason of a call that ran out of gas. An estimate has no `kind`, so its reason is compared with this. */
export const OUT_OF_GAS_REASON = 'out of gas'

export const MAX_REASON_LENGTH = 300
const MAX_DATA_BYTES = 1_024

/** Solidity’s built-in errors, and the OpenZeppelin Contracts 5 errors that a keeper or a token transfer is likely to meet. */
const COMMON_ERRORS: readonly string[] = [
  'Error(string reason)',
  'Panic(uint256 code)',
  'OwnableUnauthorizedAccount(address account)',
  'AccessControlUnauthorizedAccount(address account, bytes32 neededRole)',
  'AccessManagedUnauthorized(address caller)',
  'EnforcedPause()',
  'ExpectedPause()',
  'ReentrancyGuardReentrantCall()',
  'InvalidInitialization()',
  'NotInitializing()',
  'AddressEmptyCode(address target)',
  'FailedCall()',
  'FailedInnerCall()',
  'InsufficientBalance(uint256 balance, uint256 needed)',
  'SafeERC20FailedOperation(address token)',
  'SafeCastOverflowedUintDowncast(uint8 bits, uint256 value)',
  'SafeCastOverflowedIntDowncast(uint8 bits, int256 value)',
  'SafeCastOverflowedIntToUint(int256 value)',
  'SafeCastOverflowedUintToInt(uint256 value)',
  'ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed)',
  'ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed)',
  'ERC20InvalidSender(address sender)',
  'ERC20InvalidReceiver(address receiver)',
  'ERC20InvalidSpender(address spender)',
  'ERC20ExceededCap(uint256 increasedSupply, uint256 cap)',
  'ERC721NonexistentToken(uint256 tokenId)',
  'ERC721IncorrectOwner(address sender, uint256 tokenId, address owner)',
  'ERC721InsufficientApproval(address operator, uint256 tokenId)',
  'ERC721InvalidSender(address sender)',
  'ERC721InvalidReceiver(address receiver)',
  'ERC1155InsufficientBalance(address sender, uint256 balance, uint256 needed, uint256 tokenId)',
  'ERC1155MissingApprovalForAll(address operator, address owner)',
  'ERC1155InvalidReceiver(address receiver)',
]

const PANICS: Readonly<Record<number, string>> = {
  0: 'generic compiler panic',
  1: 'assertion failed',
  17: 'arithmetic overflow or underflow',
  18: 'division or modulo by zero',
  33: 'invalid enum value',
  34: 'corrupt storage byte array',
  49: 'pop on an empty array',
  50: 'array index out of bounds',
  65: 'out of memory',
  81: 'call to an uninitialized function',
}

let knownErrors: Abi | undefined

/**
 * Decodes a failed call from its revert data. Without data it uses the node’s error `message`.
 * @example decodeRevert(`0x4e487b71${'12'.padStart(64, '0')}`).reason // 'Panic(0x12): division or modulo by zero'
 */
export function decodeRevert(data: Hex | null, message = ''): Revert {
  const { kind, reason } = data === null || data === '0x' ? readMessage(message) : readData(data)
  return { kind, reason: toOneLine(reason), data: `0x${(data ?? '0x').slice(2, 2 + 2 * MAX_DATA_BYTES)}` }
}

type Decoded = Pick<Revert, 'kind' | 'reason'>
const EMPTY: Decoded = { kind: 'empty', reason: 'reverted without a reason' }

function readMessage(message: string): Decoded {
  if (OUT_OF_GAS.test(message)) return { kind: 'out_of_gas', reason: OUT_OF_GAS_REASON }
  // Solidity before 0.8 compiles a failed `assert` or a division by zero to this opcode.
  if (/invalid ?(fe)?opcode|InvalidInstruction/i.test(message)) return { kind: 'panic', reason: 'invalid opcode' }
  // Some providers drop the data and keep the reason string in the message.
  const reason = /^execution reverted: (.+)/is.exec(message)?.[1]
  return reason && !/^(revert|0x)$/i.test(reason) ? { kind: 'error', reason } : EMPTY
}

function readData(data: Hex): Decoded {
  knownErrors ??= [
    ...parseAbi(COMMON_ERRORS.map((error) => `error ${error}`)),
    ...[...oracleAnchorAbi, ...anchorAbi, ...forwarderAbi, ...phatFeedAbi, ...feedAbi, ...feedGroupAbi, ...randomnessAbi].filter(
      ({ type }) => type === 'error',
    ),
  ]
  try {
    const { errorName, args = [] } = decodeErrorResult({ abi: knownErrors, data })
    const [first] = args
    if (errorName === 'Error') return toOneLine(String(first)) === '' ? EMPTY : { kind: 'error', reason: String(first) }
    if (errorName === 'Panic' && typeof first === 'bigint')
      return { kind: 'panic', reason: `Panic(0x${first.toString(16).padStart(2, '0')}): ${PANICS[Number(first)] ?? 'unknown panic code'}` }
    return { kind: 'custom', reason: `${errorName}(${args.join(', ')})` }
  } catch {
    return { kind: 'custom', reason: `custom error ${data.slice(0, 10)}` }
  }
}

function toOneLine(text: string): string {
  const line = text.replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ').trim()
  return (line.length > MAX_REASON_LENGTH ? `${truncate(line, MAX_REASON_LENGTH - 1)}…` : line).toWellFormed()
}
