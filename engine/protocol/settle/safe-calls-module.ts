import { type Address, concatHex, type Hex, zeroHash } from 'viem'
import { safeCallsBytecode } from '../../contracts/bytecode.gen'
import { CREATE2_PROXY } from '../../contracts/create2-proxy'

/** The call that creates the Safe module at `SAFE_CALLS_ADDRESS`. Anyone may send it, and it reverts if the module exists. */
export const createSafeCallsCall = (): { to: Address; data: Hex } => ({ to: CREATE2_PROXY, data: concatHex([zeroHash, safeCallsBytecode]) })
