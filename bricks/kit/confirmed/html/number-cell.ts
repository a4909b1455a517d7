import type { PageElement, PageNode } from './parse-page'
import { attributeOf, visibleText } from './visible-text'

/** The entry of `markup` and of `html.digitsIn` for raised digits after the number, which the user may confirm as a footnote mark. */
export const RAISED_DIGITS = '(raised)'
/** The entry of `markup` for digits that look like a footnote mark, but are not behind a number. */
const FOOTNOTE = 'footnote'
const FOOTNOTE_NAME = /(?:^|[\s_-])(?:foot-?note|note-?ref|fn(?:ref)?)(?:$|[\s\d_-])/i
/** Limits the work for a cell that is no number anyway. */
const MAX_PIECES = 100

/** The text of a cell that holds a number, and the markup that leaves open whether all its digits belong to that number. */
export interface NumberCell {
  text: string
  /** One entry for each element at which a run of digits is split, such as `span`, for each footnote mark that is kept, and for each run of raised digits that is left out. */
  markup: string[]
}

interface Piece {
  node: PageNode
  text: string
  /** The elements around the text, from the innermost up to the cell. */
  around: PageElement[]
}

const marksFootnote = (element: PageElement): boolean =>
  (element.tagName === 'a' && /#./.test(attributeOf(element, 'href') ?? '')) ||
  FOOTNOTE_NAME.test(`${attributeOf(element, 'class') ?? ''} ${attributeOf(element, 'role') ?? ''}`)

const holdsFootnote = (node: PageNode): boolean => 'tagName' in node && (marksFootnote(node) || node.childNodes.some(holdsFootnote))

function elementsAround(node: PageNode, cell: PageElement): PageElement[] {
  const parent = 'parentNode' in node ? node.parentNode : null
  return parent && parent !== cell && 'tagName' in parent ? [parent, ...elementsAround(parent, cell)] : []
}

/**
 * Reads a cell without the footnote marks behind its number. Only a style sheet tells whether other digits in an element of their own are
 * cents or a mark, so they are reported in `markup`. An element around the whole number, or around one side of its separator, is not.
 */
export function readNumberCell(cell: PageElement): NumberCell {
  const pieces: Piece[] = []
  const marks: PageElement[] = []
  const addPiece = (node: PageNode, text: string) => {
    if (text.trim() !== '' && pieces.length < MAX_PIECES) pieces.push({ node, text: text.trim(), around: elementsAround(node, cell) })
    return true
  }
  const whole = visibleText(cell, addPiece, (mark) => marks.length < MAX_PIECES && marks.push(mark))
  const firstAt = pieces.findIndex(({ text }) => /\d/.test(text))
  // A link around the whole number also contains its other pieces.
  const isMark = ({ text, around }: Piece, at: number) =>
    /^\d\d?$/.test(text) && around.some((each) => marksFootnote(each) && (at === firstAt || !pieces[firstAt]?.around.includes(each)))
  const lastAt = pieces.findLastIndex((piece, at) => /\d/.test(piece.text) && !isMark(piece, at))
  const endsNumber = lastAt >= 0 && !/\d[.,]$/.test(`${pieces[lastAt]?.text}${pieces[lastAt + 1]?.text.match(/^[.,]$/) ?? ''}`)
  const dropped = new Set(pieces.flatMap((piece, at) => (endsNumber && at > lastAt && isMark(piece, at) ? [piece.node] : [])))
  const markup = pieces.flatMap((piece, at) => {
    if (dropped.has(piece.node)) return []
    if (isMark(piece, at)) return [FOOTNOTE]
    const before = pieces[at - 1]
    if (!before || !/\d$/.test(before.text) || !/^\d/.test(piece.text)) return []
    const [opened, closed] = [onlyAround(piece, before), onlyAround(before, piece)]
    return (opened ?? closed)?.tagName ?? []
  })
  const isFootnote = (mark: PageElement) =>
    holdsFootnote(mark) || elementsAround(mark, cell).some((each) => marksFootnote(each) && !pieces[firstAt]?.around.includes(each))
  const raised = marks.filter((mark) => /^[.,]?\d/.test(visibleText(mark)) && !isFootnote(mark)).map(() => RAISED_DIGITS)
  return { text: dropped.size === 0 ? whole : visibleText(cell, (node) => !dropped.has(node)), markup: [...markup, ...raised] }
}

/** Returns the outermost element that contains one piece, but not the other. */
const onlyAround = (piece: Piece, other: Piece): PageElement | undefined => piece.around.at(-1 - sharedDepth(piece, other))

function sharedDepth(one: Piece, other: Piece): number {
  let depth = 0
  while (one.around.at(-1 - depth) && one.around.at(-1 - depth) === other.around.at(-1 - depth)) depth++
  return depth
}

/** Returns the first entry of a cell’s markup that the confirmed markup does not have as often. */
export const findNewMarkup = (markup: readonly string[], confirmed: readonly string[]): string | undefined =>
  markup.find((name, at) => countOf(markup.slice(0, at + 1), name) > countOf(confirmed, name))

const countOf = (names: readonly string[], name: string): number => names.filter((each) => each === name).length

/** Describes an entry of `markup`, after “has”. */
export function describeMarkup(name: string): string {
  if (name === RAISED_DIGITS) return 'raised or lowered digits after it, which may be a part of it or a footnote mark'
  if (name === FOOTNOTE) return 'digits that look like a footnote mark'
  return `some of its digits in a separate <${name}>, which may be a footnote mark`
}
