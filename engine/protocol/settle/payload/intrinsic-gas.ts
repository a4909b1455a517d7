import { type Hex, hexToBytes } from 'viem'

/** Returns the gas that a transaction with this calldata costs before its receiver runs. */
export const intrinsicGas = (data: Hex): number => hexToBytes(data).reduce((sum, byte) => sum + (byte === 0 ? 4 : 16), 21_000)
