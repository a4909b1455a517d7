import { addressOf } from '@/engine/core'
import { THROWAWAY, type WalletAccount } from './account'

const SEED_KEY = 'phat.throwaway-seed'

const load = () => import('@scure/sr25519')

/** Returns the sr25519 key in this browser’s storage, and creates it on first use. Anyone who can read the storage has the key. */
export async function throwawayAccount(): Promise<WalletAccount> {
  const { getPublicKey, secretFromSeed } = await load()
  const owner = toHex(getPublicKey(secretFromSeed(seed())))
  const address = addressOf(owner)
  return { address, given: address, owner, name: 'Throwaway key', source: THROWAWAY }
}

/** Returns this browser’s throwaway key, without creating one. */
export const findThrowawayKey = async (): Promise<WalletAccount['owner'] | undefined> =>
  localStorage.getItem(SEED_KEY) === null ? undefined : (await throwawayAccount()).owner

/** Signs bytes with the throwaway key. */
export async function signWithThrowaway(bytes: Uint8Array): Promise<`0x${string}`> {
  const { secretFromSeed, sign } = await load()
  return toHex(sign(secretFromSeed(seed()), bytes))
}

function seed(): Uint8Array {
  const stored = localStorage.getItem(SEED_KEY)
  if (stored !== null && /^[0-9a-f]{64}$/.test(stored))
    return Uint8Array.from(stored.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
  const fresh = crypto.getRandomValues(new Uint8Array(32))
  localStorage.setItem(SEED_KEY, toHex(fresh).slice(2))
  return fresh
}

const toHex = (bytes: Uint8Array): `0x${string}` => `0x${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
