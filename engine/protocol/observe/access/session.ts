import type { HttpReply, HttpRequest } from '../../../../bricks/kit'
import type { Tokens } from './token-cache'

/** What signing in and following redirects may use while they serve one request of a brick. */
export interface Session {
  send(request: HttpRequest): Promise<HttpReply>
  tokens: Tokens
  nowMs(): number
  /** Treats a token or a signature as a secret for the rest of this request. */
  conceal(value: string): void
  /** Masks all secrets and tokens in a text. */
  mask(text: string): string
  /** Replaces references with the secrets that are allowed for the request’s host. */
  fill(text: string): string
}
