import { type Address, encodeFunctionData, type Hex, hexToBigInt, parseAbi } from 'viem'

const KILOBYTE = 1_000n
const MEGAGAS = 1_000_000n
/** The gas price oracle, which exists on every OP Stack chain, such as Base. */
const ORACLE = '0x420000000000000000000000000000000000000f'
const oracleAbi = parseAbi([
  'function getL1FeeUpperBound(uint256 size) view returns (uint256)',
  'function getOperatorFee(uint256 gasUsed) view returns (uint256)',
])

/** What an OP Stack chain charges besides gas: the L1 data fee, and the operator fee. */
export interface Surcharges {
  /** The data fee of 1,000 bytes that cannot be compressed. */
  perKilobyteWei: bigint
  /** The operator fee of a million gas. */
  perMegagasWei: bigint
  /** The operator fee’s constant part. */
  perTransactionWei: bigint
}

export const NO_SURCHARGES: Surcharges = { perKilobyteWei: 0n, perMegagasWei: 0n, perTransactionWei: 0n }

/** What a chain charges for: the gas, the size and the number of some transactions. */
export interface Work {
  gas: number
  bytes: number
  transactions: number
}

/**
 * Reads a chain’s surcharges. `call` returns null if the contract is missing or reverts, as `getOperatorFee` does before Isthmus. The
 * operator fee is linear in gas, so two values determine it, whichever upgrade’s formula the chain uses.
 */
export async function readSurcharges(call: (request: { to: Address; data: Hex }) => Promise<Hex | null>): Promise<Surcharges> {
  async function read(functionName: (typeof oracleAbi)[number]['name'], argument: bigint) {
    const result = await call({ to: ORACLE, data: encodeFunctionData({ abi: oracleAbi, functionName, args: [argument] }) })
    return result === null || result === '0x' ? null : hexToBigInt(result)
  }
  const perKilobyteWei = await read('getL1FeeUpperBound', KILOBYTE)
  if (perKilobyteWei === null) return NO_SURCHARGES
  const megagasWei = (await read('getOperatorFee', MEGAGAS)) ?? 0n
  const perTransactionWei = megagasWei === 0n ? 0n : ((await read('getOperatorFee', 0n)) ?? 0n)
  return { perKilobyteWei, perMegagasWei: megagasWei > perTransactionWei ? megagasWei - perTransactionWei : 0n, perTransactionWei }
}

const whole = (amount: number): bigint => BigInt(Math.ceil(amount))

/** Returns what `work` costs besides its gas. */
export const surchargeWei = (
  { perKilobyteWei, perMegagasWei, perTransactionWei }: Surcharges,
  { gas, bytes, transactions }: Work,
): bigint =>
  (perKilobyteWei * whole(bytes)) / KILOBYTE +
  (perMegagasWei * whole(gas) + MEGAGAS - 1n) / MEGAGAS +
  perTransactionWei * whole(transactions)
