/** JSON-RPC codes by which a node limits how often it is asked, as geth’s EIP-1474, Infura, Alchemy, QuickNode (-32007) and Arc (-32011) use them. */
const OFTEN: ReadonlySet<number> = new Set([-32005, -32007, -32011, -32016, -32029, 429])

/** By these the node turns away who asks, not what is asked: no key, no credit, or too many requests. */
const TURNED_AWAY: ReadonlySet<number> = new Set([401, 402, 403, 429])

/** Infura’s -32005 also says that a question finds too much: “query returned more than 10000 results”, “query timeout exceeded”. */
const TOO_MUCH = /\b(?:results|timeout)\b/i

/** True when a node answers that it was asked too often. Another node may answer the same question. */
export const limitsRequests = ({ code, message }: { code: number; message: string }): boolean => OFTEN.has(code) && !TOO_MUCH.test(message)

/** True when another node may answer what this one refuses: how much a question may find, and in how many blocks, is each node’s own matter. */
export const isOwnLimit = (method: string, { code }: { code: number }): boolean => method === 'eth_getLogs' || OFTEN.has(code)

/** True when a node’s HTTP status is about who asks, whatever JSON comes with it. */
export const turnsAway = (status: number): boolean => TURNED_AWAY.has(status)
