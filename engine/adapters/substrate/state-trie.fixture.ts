import { Blake2256, Hex as HexBytes } from '@polkadot-api/substrate-bindings'
import { bytesToHex, concat, type Hex, hexToBytes, size } from 'viem'

const withLength = (bytes: Hex): Hex => bytesToHex(HexBytes().enc(bytes))

/** Encodes a node’s type, whose first byte has `bits` left for a length, and its partial key. */
function header(type: number, bits: number, nibbles: string): Hex {
  const max = 2 ** bits - 1
  const start = nibbles.length < max ? [type | nibbles.length] : [type | max, nibbles.length - max]
  return `${bytesToHex(Uint8Array.from(start))}${nibbles.length % 2 ? '0' : ''}${nibbles}`
}

/** Builds a state trie as sp-trie does in its version 1, for keys of one length. All of its nodes form the proof. */
export function buildStateTrie(state: Record<Hex, Hex>): { stateRoot: Hex; proof: Hex[] } {
  const proof: Hex[] = []
  function store(node: Hex): Hex {
    proof.push(node)
    return bytesToHex(Blake2256(hexToBytes(node)))
  }
  function encode(entries: [string, Hex][], from: number): Hex {
    const [key, value] = entries[0] ?? ['', '0x']
    if (entries.length === 1)
      return concat(
        size(value) > 32 ? [header(0x20, 5, key.slice(from)), store(value)] : [header(0x40, 6, key.slice(from)), withLength(value)],
      )
    const fork = [...key].findIndex((nibble, at) => entries.some(([other]) => other[at] !== nibble))
    const groups = [...'0123456789abcdef'].map((nibble) => entries.filter(([other]) => other[fork] === nibble))
    const bitmap = groups.reduce((bits, group, at) => (group.length > 0 ? bits | (1 << at) : bits), 0)
    const children = groups.filter((group) => group.length > 0).map((group) => encode(group, fork + 1))
    const references = children.map((child) => withLength(size(child) < 32 ? child : store(child)))
    return concat([header(0x80, 6, key.slice(from, fork)), bytesToHex(Uint8Array.of(bitmap, bitmap >> 8)), ...references])
  }
  return { stateRoot: store(encode(Object.entries(state), 2)), proof }
}
