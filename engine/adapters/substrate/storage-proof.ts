import { Blake2256, Hex as HexBytes, trieNodeDec } from '@polkadot-api/substrate-bindings'
import { bytesToHex, type Hex, hexToBytes } from 'viem'
import { bytesSchema } from './results'

const HASH_LENGTH = 66

/**
 * Opens a storage proof, which is a set of nodes of a block’s state trie. The returned function gives a key’s value, or undefined if the proof
 * does not show one. It only follows hashes from `stateRoot`, so the proof may come from anyone.
 */
export function openStorageProof(stateRoot: Hex, proof: readonly Hex[]): (key: Hex) => Hex | undefined {
  const byHash = new Map<string, Hex>(proof.map((node) => [bytesToHex(Blake2256(hexToBytes(node))), node]))

  function find(reference: string | undefined, nibbles: string): string | undefined {
    // A node that is shorter than a hash is stored inside its parent.
    const encoded = reference?.length === HASH_LENGTH ? byHash.get(reference) : reference
    const node = encoded === undefined ? undefined : trieNodeDec(encoded)
    if (!node || !nibbles.startsWith(node.partialKey)) return undefined
    const rest = nibbles.slice(node.partialKey.length)
    if (rest !== '') return 'children' in node ? find(new Map(Object.entries(node.children)).get(rest.charAt(0)), rest.slice(1)) : undefined
    if (!('value' in node)) return undefined
    if (node.type === 'LeafWithHash' || node.type === 'BranchWithHash') return byHash.get(node.value)
    // The decoder leaves the length prefix on a leaf’s value.
    return node.type === 'Leaf' ? HexBytes().dec(node.value) : node.value
  }

  return (key) => bytesSchema.optional().parse(find(stateRoot, key.slice(2)))
}
