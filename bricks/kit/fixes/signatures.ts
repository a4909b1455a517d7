import type { AbiUse } from '../brick'
import { readPlainJson } from '../json-text'
import { type Attempts, tidy } from './reading'

/** Words of Solidity that say nothing about what a call carries. */
const IDLE =
  /\b(?:external|public|internal|private|view|pure|payable|nonpayable|virtual|override|constant|memory|calldata|storage|anonymous)\b/g

/** What functions return that everyone calls by name alone: of tokens, feeds and pools, each as its standard or only contract has it. */
const WELL_KNOWN = new Map([
  ['balanceOf(address)', 'uint256'],
  ['totalSupply()', 'uint256'],
  ['decimals()', 'uint8'],
  ['allowance(address, address)', 'uint256'],
  ['latestAnswer()', 'int256'],
  ['latestRoundData()', 'uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound'],
  ['getReserves()', 'uint112 reserve0, uint112 reserve1, uint32 blockTimestampLast'],
])

/**
 * Signatures for what is pasted from a contract’s source, its ABI as JSON, or a list of selectors. Of several, only the owner knows which is
 * meant.
 */
export function readingsOfSignature(written: string, use: AbiUse): Attempts {
  const text = tidy(written)
  const found = /^[[{]/.test(text) ? fromJson(text, use) : declarationsIn(text).flatMap((one) => fromDeclaration(one, use))
  const readings = [...new Set(found)].filter((signature) => signature !== written).map((value) => ({ value }))
  return readings.length === 0 ? [] : [readings.slice(0, 8)]
}

/** Each by itself. Source code writes a long one over several lines, and says where it begins; lists have one in each line. */
function declarationsIn(text: string): string[] {
  const said = text.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '')
  if (!/^\s*(?:function|event)\s/m.test(said)) return text.split('\n')
  return said.split(/^(?=[ \t]*(?:function|event)\s)/m).map((one) => one.replace(/[;{].*$/s, '').replace(/\s+/g, ' '))
}

function fromDeclaration(declaration: string, use: AbiUse): string[] {
  const text = declaration
    .replace(/\/\/.*$/, '')
    .replace(/^\s*\d+\.\s+/, '')
    .replace(/\(?\b0x[0-9a-f]{8}\b\)?\s*[:,=]?/gi, '')
    .replace(/^\s*[0-9a-f]{8}\s*:/i, '')
    .replace(/^\s*(?:function|event)\b/, '')
    .replace(IDLE, ' ')
    .replace(/[;{}]\s*$/, '')
    // As cast writes it: balanceOf(address)(uint256).
    .replace(/^(\s*[\w$]+\([^()]*\))\s*(?=\([^()]*\)\s*$)/, '$1 returns ')
    .replace(/(?:=>|->|→|\breturns?\b|:)\s*\(?([^()]*(?:\([^()]*\)[^()]*)*)\)?\s*,?\s*$/, 'returns ($1)')
  const signature = even(text).replace(/,$/, '')
  if (!/^[A-Za-z_$][\w$]*\(.*\)/.test(signature)) return []
  if (use !== 'read') return [signature.replace(/\)\s*returns\b.*$/, ')')]
  const results = / returns \(/.test(signature) ? undefined : WELL_KNOWN.get(signature.replace(/\baddress \w+/g, 'address'))
  return [results === undefined ? signature : `${signature} returns (${results})`]
}

/** One space where words meet, none beside brackets. */
const even = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .replace(/\s*\(\s*/g, '(')
    .replace(/\s+([),])/g, '$1')
    .replace(/,\s*/g, ', ')
    .replace(/\)\s*returns\(/, ') returns (')
    .trim()

function fromJson(text: string, use: AbiUse): string[] {
  let parsed: unknown
  try {
    parsed = readPlainJson(text.replace(/,\s*$/, '')).value
  } catch {
    // What is half pasted has no reading; the brick says what is wrong with it.
    return []
  }
  // Compilers put the list into an artefact.
  const list = isRecord(parsed) && Array.isArray(parsed.abi) ? parsed.abi : Array.isArray(parsed) ? parsed : [parsed]
  return list.flatMap((item: unknown) => {
    // As ethers and viem write them: ["function balanceOf(address) view returns (uint256)"].
    if (typeof item === 'string') return item.startsWith('event ') === (use === 'event') ? fromDeclaration(item, use) : []
    if (!isRecord(item) || item.type !== (use === 'event' ? 'event' : 'function') || typeof item.name !== 'string') return []
    const reads = item.stateMutability === 'view' || item.stateMutability === 'pure'
    if (list.length > 1 && use !== 'event' && reads !== (use === 'read')) return []
    const returns = use === 'read' ? ` returns (${sayValues(item.outputs)})` : ''
    return [`${item.name}(${sayValues(item.inputs)})${returns}`]
  })
}

const sayValues = (values: unknown): string =>
  (Array.isArray(values) ? values : [])
    .filter(isRecord)
    .map(({ type, name, indexed, components }) =>
      [String(type).replace(/^tuple/, () => `(${sayValues(components)})`), indexed === true ? 'indexed' : '', name]
        .filter(Boolean)
        .join(' '),
    )
    .join(', ')

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null && !Array.isArray(value)
