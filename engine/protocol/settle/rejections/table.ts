import { parseEther } from 'viem'
import type { NamedLimits, Rejection, RejectionClass } from './classes'

/**
 * The errors of `eth_sendRawTransaction` that a valid sender can meet. The first row that matches decides. Rows match the text alone,
 * because clients disagree on codes, and they match anywhere in it, because proxies and forwarding nodes wrap it.
 *
 * A named group is a limit, and ends its pattern. “Geth” includes its forks: op-geth, bor, BSC, coreth and Nitro. Nethermind has two
 * wordings: a name such as `OldNonce` in older versions, and Geth’s phrase in newer ones. `samples/` lists the sources.
 */
export const REJECTION_TABLE: readonly (readonly [RejectionClass, RegExp])[] = [
  // A revert reason is a contract’s own text, which no later row may read. Nitro can reject a transaction that reverts, and Hardhat
  // reports the revert of one that it has mined.
  ['refused', /execution reverted/i],
  ['unknown', /VM Exception while processing transaction/i],

  ['replacement_underpriced', /replacement transaction underpriced/i], // Geth, reth, Nethermind, Besu, anvil, Hardhat
  ['replacement_underpriced', /\b(?:ReplacementNotAllowed|OwnNonceAlreadyUsed)\b/], // Nethermind
  ['replacement_underpriced', /could not replace existing tx|replaced by transaction with higher tip/i], // Erigon
  ['replacement_underpriced', /priority is too low/i], // Substrate

  // Nethermind also answers “already known” for a transaction that it has rejected since the last block, and Erigon may for one that it
  // has discarded. So this class does not prove that the node holds the transaction.
  ['known', /\balready ?known\b/i], // Geth, reth, Nethermind, Erigon
  ['known', /\bknown transaction\b(?! type)/i], // Besu, Hardhat
  ['known', /existing txn? with same hash/i], // Erigon
  ['known', /transaction already imported/i], // anvil, Substrate

  ['nonce_used', /\bnonce (?:is )?too low|\bOldNonce\b/i], // Geth, reth, Nethermind, Besu, Erigon, anvil, Hardhat

  ['nonce_gap', /nonce too high|gapped-nonce tx/i], // Geth, reth, Nethermind, Besu, Hardhat
  ['nonce_gap', /nonce ?gap|nonce ?too ?far ?in ?future/i], // Nethermind
  ['nonce_gap', /nonce is too distant/i], // Besu
  ['nonce_gap', /not accepting future transactions/i], // Substrate

  ['fee_too_low', /gas tip cap \d+, minimum needed (?<minTipWei>\d+)/i], // Geth
  ['fee_too_low', /underpriced: tip needed (?<minTipWei>\d+)/i], // older Geth
  ['fee_too_low', /below minimum required priority fee (?<minTipWei>\d+)/i], // reth
  ['fee_too_low', /EffectivePriorityFeePerGas too low \d+ < (?<minTipWei>\d+)/i], // Nethermind
  ['fee_too_low', /gas price is \d+, which is below the minimum of (?<minTipWei>\d+)/i], // Hardhat
  ['fee_too_low', /less than block base fee: (?:address \w+, )?maxFeePerGas: \d+,? baseFee: (?<minFeeWei>\d+)/i], // Nitro
  ['fee_too_low', /MaxFeePerGas too low\. MaxFeePerGas: \d+, BaseFee: (?<minFeeWei>\d+)/i], // Nethermind
  ['fee_too_low', /< pool minimum fee cap \((?<minFeeWei>\d+)/i], // coreth
  ['fee_too_low', /too low for the next block, which has a baseFeePerGas of (?<minFeeWei>\d+)/i], // Hardhat
  ['fee_too_low', /underpriced|fee ?too ?low/i], // Geth, reth, Nethermind, Erigon
  ['fee_too_low', /gas price below|less than block base fee/i], // Geth, Besu, anvil

  ['fee_too_high', /exceeds the configured cap \((?<maxTotalFeeCoins>[\d.]+) ether\)/i], // Geth, Erigon
  ['fee_too_high', /exceeds the configured cap \((?<maxTotalFeeWei>\d+) wei\)/i], // reth
  ['fee_too_high', /exceeds the configured cap|transaction fee cap exceeded/i], // Besu, and any other unit

  ['unfunded', /insufficient ?funds/i], // Geth, reth, Nethermind, Erigon, anvil
  ['unfunded', /upfront cost exceeds account balance/i], // Besu
  ['unfunded', /doesn't have enough funds/i], // Hardhat

  ['gas_too_low', /intrinsic gas too low|floor data (?:gas )?cost/i], // Geth, reth, Nethermind, anvil
  ['gas_too_low', /intrinsic gas exceeds gas limit/i], // Besu
  ['gas_too_low', /\bIntrinsicGas\b/], // Erigon
  ['gas_too_low', /insufficient gas limit for tx size/i], // avalanchego
  ['gas_too_low', /transaction requires (?:at least|gas floor of) \d+/i], // Hardhat

  ['gas_too_high', /gas limit too high \(cap: (?<maxGas>\d+)/i], // Geth
  ['gas_too_high', /> current max gas \((?<maxGas>\d+)/i], // coreth
  ['gas_too_high', /(?:GasLimitExceeded|gas limit reached), Gas limit: (?<maxGas>\d+)/i], // Nethermind
  ['gas_too_high', /gas limit \d+ exceeded cap of (?<maxGas>\d+)/i], // Nethermind
  ['gas_too_high', /exceeds (?:block gas limit|transaction gas cap) of (?<maxGas>\d+)/i], // Hardhat
  ['gas_too_high', /exceeds (?:block|max transaction) gas limit|gas limit cap exceeded/i], // Geth, reth, Besu
  ['gas_too_high', /gas limit (?:is )?too high|intrinsic gas too high/i], // reth, Erigon, anvil
  ['gas_too_high', /gas limit reached|\bGasLimitExceeded\b/i], // Nitro, Nethermind

  ['type_unsupported', /transaction type (?:not supported|is not activated)/i], // Geth, reth, Erigon
  ['type_unsupported', /\bInvalidTxType\b|(?:unsupported|invalid) transaction type/i], // Nethermind, Besu
  ['type_unsupported', /not supported by the current hard ?fork/i], // anvil, Hardhat

  ['refused', /oversized data|transaction too large|\b(?:RLPTooLong|MaxTxSizeExceeded)\b/i], // Geth, reth, Nethermind, Erigon
  ['refused', /initcode (?:size exceeded|too large)|max length allowed by EIP-3860/i], // Geth, reth, Nethermind, Erigon, anvil, Hardhat
  ['refused', /not authorized to send transactions|plugin has marked the transaction/i], // Besu
  ['refused', /TxPool Disabled/i], // Erigon
  ['refused', /sender or to in black list/i], // BSC
  ['refused', /sender is not on the whitelist|publishing transactions not supported/i], // Nitro
  ['refused', /method is not whitelisted|request body too large/i], // proxyd

  ['busy', /pool is full|future transaction tries to replace pending|account limit exceeded|: spammer\b/i], // Geth, reth, Erigon
  // The account has a pending blob transaction or an EIP-7702 delegation, which limits its other pending transactions.
  ['busy', /(?:address|authority) already reserved|in-flight transaction limit reached/i], // Geth, reth, Erigon
  ['busy', /pending transaction type conflict|authority has pending transaction|PendingTxsOf\w+Type|DelegatorHasPendingTx/i], // Nethermind
  ['busy', /\bsyncing\b|initial sync is still in progress|node not yet in sync/i], // Nethermind, Besu
  ['busy', /immediately dropped/i], // Substrate
  ['busy', /sequencer temporarily not available|sequencer internal error|currently not accepting transactions/i], // Nitro
  ['busy', /failed to publish transaction to any of the forwarding targets/i], // Nitro
  ['busy', /backend (?:offline|is over capacity)|healthy to serve traffic/i], // proxyd
  // After a timeout, the transaction may still have been accepted.
  ['busy', /request timed out|context deadline exceeded|timeout expired|gateway timeout/i], // Geth, Nitro, Besu, proxyd
  ['busy', /\brate.?limit|too many requests/i], // proxyd, Infura
  ['busy', /compute units per second|capacity limit exceeded|request limit reached/i], // Alchemy, QuickNode
]

/** Only the start of a longer text is read, which bounds the time that the patterns take. No client’s error comes near this length. */
const MAX_TEXT_LENGTH = 1_000
/** Text after a limit’s digits which shows that they are not the whole amount, as in `0x5d21`, `2.5e10`, `25,000` or `25 gwei`. */
const AMOUNT_CONTINUES = /^(?:\w|[.,]\d| (?:gwei|eth))/i
const INTEGER = /^\d{1,30}$/
const COINS = /^\d{1,12}(?:\.\d{1,18})?$/

/**
 * Classifies the text of an error that a node returned for `eth_sendRawTransaction`, and reads the limit that it names.
 * @example classifyRejection('gas tip cap 1, minimum needed 25') // { class: 'fee_too_low', minTipWei: 25n }
 */
export function classifyRejection(message: string): Rejection {
  const text = message.slice(0, MAX_TEXT_LENGTH)
  for (const [found, pattern] of REJECTION_TABLE) {
    const match = pattern.exec(text)
    if (!match) continue
    const end = match.index + match[0].length
    const isWholeAmount = !AMOUNT_CONTINUES.test(message.slice(end, end + ' gwei'.length))
    return { class: found, ...(isWholeAmount && readLimits(match.groups)) }
  }
  return { class: 'unknown' }
}

/** Converts a row’s named group. A limit of zero is left out: Geth words any cap below 0.005 coins as “0.00 ether”. */
function readLimits({ maxTotalFeeCoins = '', ...integers }: Record<string, string> = {}): NamedLimits {
  const limits: NamedLimits = {}
  for (const name of ['minTipWei', 'minFeeWei', 'maxTotalFeeWei', 'maxGas'] as const) {
    const digits = integers[name] ?? ''
    if (INTEGER.test(digits) && BigInt(digits) > 0n) limits[name] = BigInt(digits)
  }
  if (COINS.test(maxTotalFeeCoins) && parseEther(maxTotalFeeCoins) > 0n) limits.maxTotalFeeWei = parseEther(maxTotalFeeCoins)
  return limits
}
