import type { ASTNode } from '@marcbachmann/cel-js'

/** A formula rewritten with exact number literals, and the mapping from its offsets back to the original text. */
export interface ExactFormula {
  text: string
  /** Maps an offset in `text` to the offset in the original formula. */
  originalOffset(offset: number): number
}

/** Returns a node’s children. `keepsInt` marks those whose int literals must stay CEL ints: indexes and arguments of text methods. */
export function childrenOf(node: ASTNode): { child: ASTNode; keepsInt: boolean }[] {
  const plain = (children: readonly ASTNode[]) => children.map((child) => ({ child, keepsInt: false }))
  switch (node.op) {
    case 'value':
    case 'id':
      return []
    case '.':
    case '.?':
      return plain([node.args[0]])
    case '[]':
    case '[?]':
      return [
        { child: node.args[0], keepsInt: false },
        { child: node.args[1], keepsInt: true },
      ]
    case 'call':
      return plain(node.args[1])
    case 'rcall': {
      const text = TEXT_METHODS.has(node.args[0])
      return [{ child: node.args[1], keepsInt: false }, ...node.args[2].map((child) => ({ child, keepsInt: text }))]
    }
    case 'map':
      return plain(node.args.flat())
    case '!_':
    case '-_':
      return plain([node.args])
    default:
      return plain(node.args)
  }
}

/** The text methods that a formula may call. All run in time proportional to the text’s length. */
export const TEXT_METHODS: ReadonlySet<string> = new Set([
  'startsWith',
  'endsWith',
  'contains',
  'size',
  'lowerAscii',
  'upperAscii',
  'trim',
  'substring',
  'indexOf',
])

/** Yields all nodes depth-first, each with its `keepsInt` flag (see {@link childrenOf}). The flag is inherited through `+` and `-`. */
export function* nodesOf(root: ASTNode, keepsInt = false): Generator<{ node: ASTNode; keepsInt: boolean }> {
  yield { node: root, keepsInt }
  const passesOn = keepsInt && (root.op === '+' || root.op === '-')
  for (const { child, keepsInt: keeps } of childrenOf(root)) yield* nodesOf(child, keeps || passesOn)
}

/** Returns the digits of a number literal: an int’s parsed value, since it may be written in hex, or a fraction’s source text. */
export const digitsOf = (source: string, node: ASTNode): string =>
  typeof node.args === 'bigint' ? node.args.toString() : source.slice(node.range.start, node.range.end)

/** Rewrites each number literal as `decimal("…")` with its source digits, because CEL would round it to a float. */
export function makeLiteralsExact(source: string, root: ASTNode): ExactFormula {
  const literals = [...nodesOf(root)]
    .filter(({ node, keepsInt }) => node.op === 'value' && (typeof node.args === 'number' || (typeof node.args === 'bigint' && !keepsInt)))
    .map(({ node }) => ({ ...node.range, digits: digitsOf(source, node) }))
    .sort((a, b) => a.start - b.start)
  let text = ''
  let from = 0
  const pieces: { start: number; end: number; original: number; literal: boolean }[] = []
  const push = (piece: string, original: number, literal: boolean) => {
    pieces.push({ start: text.length, end: text.length + piece.length, original, literal })
    text += piece
  }
  for (const { start, end, digits } of literals) {
    push(source.slice(from, start), from, false)
    push(`decimal("${digits}")`, start, true)
    from = end
  }
  push(source.slice(from), from, false)
  return {
    text,
    originalOffset(offset) {
      const piece = pieces.find(({ start, end }) => offset >= start && offset < end)
      if (!piece) return source.length
      return piece.literal ? piece.original : piece.original + offset - piece.start
    },
  }
}
