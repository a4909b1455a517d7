import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { OLDEST_NODE_RELEASE } from '../../protocol/deploy/node-release'
import { MAX_CLOCK_OFFSET_MS, NODE_PROTOCOL, OLDEST_NODE_PROTOCOL } from './protocol'

/** A refusal of a node’s request, with its HTTP status and further fields of its problem document. */
export class Refusal extends Fault {
  constructor(
    code: string,
    readonly status: number,
    message: string,
    remedy: string,
    readonly more: { minTimeMs?: number } = {},
  ) {
    super(code, message, { remedy, retry: status === 429 || status === 503 })
  }
}

const PROXY_REMEDY = 'A proxy must pass the body and the headers Authorization and Content-Digest unchanged.'

export const unsigned = (what: string): Refusal =>
  new Refusal('node_signature_invalid', 401, what, `Connect with “phat node start”. ${PROXY_REMEDY}`)

export const clockOff = (offsetMs: number): Refusal =>
  new Refusal(
    'node_clock_off',
    401,
    `The node’s clock is ${Math.round(Math.abs(offsetMs) / 1000)} s ${offsetMs > 0 ? 'ahead of' : 'behind'} the installation’s; the limit is ${MAX_CLOCK_OFFSET_MS / 1000} s.`,
    'Set the clocks of both machines with NTP.',
  )

export const replayed = (minTimeMs: number): Refusal =>
  new Refusal(
    'node_request_replayed',
    409,
    'The installation has already received this poll, or a later one with the same key.',
    'No action is needed after a change of the clock. If it repeats, another node runs with this key: stop it.',
    { minTimeMs },
  )

export const unknownNode = (address: Hex, why = 'is not an operator of this installation'): Refusal =>
  new Refusal(
    'node_unknown',
    403,
    `${address} ${why}.`,
    'Ask an admin to add this address, or join the installation’s pool with “phat node join-pool”.',
  )

/** It has the code of an unknown node, after which nodes of every version keep trying, so they return when the ban is lifted. */
export const bannedNode = (address: Hex): Refusal =>
  new Refusal('node_unknown', 403, `An admin has banned ${address} from this installation.`, 'Ask an admin to lift the ban.')

export const otherInstance = (expected: string, actual: string): Refusal =>
  new Refusal(
    'node_instance_mismatch',
    409,
    `The node serves the installation ${expected}, and this is ${actual}.`,
    'Check --at. The node then connects as a guest, so that owners can recover their deployments.',
  )

export const unsupportedProtocol = (protocol: number): Refusal =>
  new Refusal(
    'node_protocol_unsupported',
    409,
    `The node speaks protocol ${protocol}, and the installation speaks ${[...new Set([OLDEST_NODE_PROTOCOL, NODE_PROTOCOL])].join(' and ')}.`,
    protocol > NODE_PROTOCOL ? 'Ask an admin to upgrade the installation, or run the previous version of the node.' : 'Upgrade the node.',
  )

export const outdatedNode = (program: string): Refusal =>
  new Refusal(
    'node_protocol_unsupported',
    409,
    `The node runs Phat Bricks ${program}, and the installation serves ${OLDEST_NODE_RELEASE} or later.`,
    'Upgrade the node to the installation’s version. It then reconnects with the same folder.',
  )

export const malformed = (message: string): Refusal =>
  new Refusal('node_request_invalid', 400, message, 'Run an unmodified node of the installation’s version.')

export const tooLarge = (what: string, maxBytes: number): Refusal =>
  new Refusal(
    'node_message_too_large',
    413,
    `The node’s ${what} is larger than ${maxBytes.toLocaleString('en-GB')} bytes, the limit.`,
    what === 'poll' ? 'Store fewer secrets and owners on the node.' : 'Request less data from the workflow’s sources.',
  )

export const rateLimited = (): Refusal =>
  new Refusal('node_rate_limited', 429, 'This node sends too many requests or too much data.', 'The node retries with backoff.')

export const stopping = (): Refusal =>
  new Refusal('server_busy', 503, 'The installation is shutting down.', 'The node reconnects when it is back.')
