import {
  type Address,
  type Hex,
  keccak256,
  parseSignature,
  serializeTransaction,
  type TransactionSerializableEIP1559,
  type TransactionSerializableLegacy,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import type { Signer } from '../../world/signer'

/** A transaction that lacks nothing but its signature. */
export type Unsigned = (TransactionSerializableLegacy | TransactionSerializableEIP1559) & { chainId: number }

/** An account that sends transactions, wherever its key is. */
export interface Payer {
  readonly address: Address
  /** The signed bytes of this very transaction. */
  sign(transaction: Unsigned): Promise<Hex>
}

/** The account of a key that is here. `signDigest` signs with the same key, faster than it is done without. */
export function payerOf(key: Hex, signDigest?: Signer['sign']): Payer {
  const account = privateKeyToAccount(key)
  return {
    address: account.address,
    async sign(transaction) {
      if (!signDigest) return account.signTransaction(transaction)
      return serializeTransaction(transaction, parseSignature(signDigest(keccak256(serializeTransaction(transaction)))))
    },
  }
}
