const HIDDEN = '[hidden]'
const HOST = String.raw`(?:\[[\da-f:.]+\]|[\w-]+(?:\.[\w-]+)*)(?::\d+)?`

/**
 * The phrases in which chain faults name a node or the remote signer. They parse stored text, including that of earlier releases, which has
 * no field for a host and outlives the node’s removal. So a phrase is never removed, and a new message names a host only in one of them.
 */
const PHRASES = [
  `(?<=cannot be reached at )${HOST}(?:, ${HOST})*(?=: )`,
  String.raw`(?<=\(eip155:\d+\) at )${HOST}(?:, ${HOST})*`,
  String.raw`(?<=\b[Tt]he (?:node|signer) at )${HOST}`,
  String.raw`(?<=(?:read by eth_\w+:|gave no answer,|refuses the key,) )${HOST}(?= gave no answer| limits requests)`,
].map((phrase) => new RegExp(phrase, 'g'))

/**
 * Removes the hosts of RPC nodes from a message. A private node’s host reveals the admin’s network, and some providers put the API key
 * into the host name.
 *
 * @example
 * hideNodeHosts('Base cannot be reached at 10.0.0.5:8545: it refuses connections.', [])
 * // => 'Base cannot be reached at [hidden]: it refuses connections.'
 */
export function hideNodeHosts(message: string, rpcUrls: readonly string[]): string {
  const urls = rpcUrls.filter((url) => URL.canParse(url)).map((url) => new URL(url))
  // A name without dots or a port, such as `node`, may be an ordinary word of the message.
  const names = [...urls.map(({ host }) => host), ...urls.map(({ hostname }) => hostname)].filter((name) => /[.:]/.test(name))
  const withoutPhrases = PHRASES.reduce((text, phrase) => text.replace(phrase, HIDDEN), message)
  // The lookarounds keep a source readable that only shares a part of its name with a node, or has another port.
  const wholeName = (name: string) => new RegExp(String.raw`(?<![\w.-])${name.replace(/[.[\]]/g, '\\$&')}(?![\w-]|[.:]\w)`, 'gi')
  return names.reduce((text, name) => text.replace(wholeName(name), HIDDEN), withoutPhrases)
}
