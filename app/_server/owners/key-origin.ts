import { isAddress } from 'viem'
import { database } from '../database'

/**
 * Records whether the key of a verified signature is a throwaway key. Only the app creates those, and it says so when it sends terms. A
 * throwaway key stays one, because anybody may send its signed act again without the flag.
 */
export async function recordKeyOrigin(key: string, isThrowaway = false): Promise<void> {
  await database().$executeRaw`insert into owner_key (key, is_throwaway) values (${key}, ${isThrowaway})
    on conflict (key) do update set is_throwaway = true where excluded.is_throwaway`
}

/** Whether an owner is a throwaway key, which an Ethereum account never is. Null if nothing was recorded, as after a recovery. */
export async function isThrowawayKey(key: string): Promise<boolean | null> {
  return (await database().ownerKey.findUnique({ where: { key } }))?.isThrowaway ?? (isAddress(key) ? false : null)
}
