import {
  type Address,
  formatTransactionRequest,
  type Hex,
  http,
  isAddressEqual,
  keccak256,
  numberToHex,
  parseTransaction,
  recoverAddress,
  serializeTransaction,
} from 'viem'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit/fault'
import { describeNoAnswer } from './no-answer'
import type { Payer, Unsigned } from './payer'
import { readRefusal } from './rpc'
import { hostOf } from './served-chain'

const bytes = z.templateLiteral(['0x', z.string().regex(/^[0-9a-fA-F]+$/)])
/** Web3Signer answers with the bytes, Geth with an object that holds them. */
const signedSchema = z.union([bytes, z.object({ raw: bytes }).transform(({ raw }) => raw)])

const goesOn = 'Nothing was sent; a settlement is tried again until its report expires.'

/**
 * An account whose key is with a service that answers `eth_signTransaction`. Of the answer only the signature is used, and only when it is this
 * account’s over what was asked. `sign` throws a Fault `signer_unreachable`, `signer_refused` or `signer_wrong`.
 */
export function remotePayer(url: string, address: Address, timeoutMs = 8_000): Payer {
  const { request } = http(url, { timeout: timeoutMs, retryCount: 0 })({})
  const signer = `The signer at ${hostOf(url)}`

  async function ask(transaction: Unsigned): Promise<unknown> {
    const asked = { ...formatTransactionRequest(transaction), from: address, chainId: numberToHex(transaction.chainId) }
    try {
      return await request({ method: 'eth_signTransaction', params: [asked] })
    } catch (error) {
      // Without the cause, which names the whole URL: a token may be part of it.
      const refusal = readRefusal(error)
      if (refusal)
        throw new Fault('signer_refused', `${signer} does not sign for ${address}: “${refusal.message.slice(0, 200)}”.`, {
          remedy: `See that it has the key of PHAT_RELAYER_ADDRESS, and may use it. ${goesOn}`,
          retry: true,
        })
      throw new Fault('signer_unreachable', `${signer} ${describeNoAnswer(error)}.`, {
        remedy: `Start it, or correct PHAT_RELAYER_SIGNER. ${goesOn}`,
        retry: true,
      })
    }
  }

  const wrong = (what: string, remedy: string) =>
    new Fault('signer_wrong', `${signer} ${what}.`, { remedy: `${remedy} ${goesOn}`, retry: true })

  return {
    address,
    async sign(transaction) {
      const signed = readSigned(await ask(transaction))
      if (!signed) throw wrong('answered with no signed transaction', 'Name a service that answers eth_signTransaction.')
      const { chainId, r, s, yParity } = signed
      if (chainId !== transaction.chainId)
        throw wrong(
          `signs for ${chainId === undefined ? 'any chain' : `chain ${chainId}`}, and was asked for chain ${transaction.chainId}`,
          'Web3Signer serves one chain: say which in PHAT_RELAYER_SIGNER, as eip155:NUMBER=URL.',
        )
      const signature = { r, s, v: BigInt(27 + yParity) }
      const by = await recoverAddress({ hash: keccak256(serializeTransaction(transaction)), signature }).catch(() => null)
      if (by === null || !isAddressEqual(by, address))
        throw wrong(
          `gave a signature that is not of ${address} over what it was asked`,
          'See that it has the key of PHAT_RELAYER_ADDRESS, and leaves nonce, gas and fees as they are.',
        )
      return serializeTransaction(transaction, signature)
    },
  }
}

const CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n

/** The signature in an answer, with the lower of its two `s`: key stores of clouds give either, and chains take only that one (EIP-2). */
function readSigned(answer: unknown): { chainId: number | undefined; r: Hex; s: Hex; yParity: number } | null {
  try {
    const { chainId, r, s, yParity } = parseTransaction(signedSchema.parse(answer))
    if (r === undefined || s === undefined || yParity === undefined) return null
    if (BigInt(s) <= CURVE_ORDER / 2n) return { chainId, r, s, yParity }
    return { chainId, r, s: numberToHex(CURVE_ORDER - BigInt(s), { size: 32 }), yParity: 1 - yParity }
  } catch {
    return null
  }
}
