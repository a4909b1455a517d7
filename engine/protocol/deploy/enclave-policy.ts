import * as z from 'zod'
import { hexLike, hexSchema } from '../../../bricks/kit/chains/hex'

const hashes = z.array(hexSchema(32)).min(1).max(31)

/** What every operator’s quote must show. The owner’s command line and `phat verify` check it; members do not check each other. */
export const enclavePolicySchema = z.strictObject({
  /** SHA-256 hashes of `app-compose.json` files. */
  programs: hashes,
  /** SHA-256 hashes of MRTD and RTMR0 to RTMR2, which measure the firmware, the machine’s size and the operating system. */
  systems: hashes,
  /** Who releases the disk’s key: dstack’s local provider by its measurement, or a key management service by its public key. */
  keyProvider: z.strictObject({ name: z.enum(['local-sgx', 'kms']), id: hexLike(/^0x(?:[0-9a-f]{2}){1,128}$/) }),
})
export type EnclavePolicy = z.output<typeof enclavePolicySchema>
