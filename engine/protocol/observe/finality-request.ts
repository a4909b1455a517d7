import type { HttpReply, HttpRequest } from '../../../bricks/kit'
import { type ChainFinality, FINALITY_METHOD } from '../../../bricks/kit/chains/chain-finality'
import { chainOfUrl } from './chain-reads'

const BODY = JSON.stringify({ method: FINALITY_METHOD, params: [] })

/** Returns the chain whose finality a request asks for, or undefined for any other request. */
export const chainOfFinalityRequest = ({ url, body }: HttpRequest): string | undefined => (body === BODY ? chainOfUrl(url) : undefined)

/** Returns the reply to a request for a chain’s finality. */
export const finalityReply = (result: ChainFinality, receivedAtMs: number): HttpReply => ({
  status: 200,
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ result }),
  receivedAtMs,
})
