import type { PageElement, PageNode } from './parse-page'

/** Elements whose text is not part of a cell. A nested table is a table of its own, and a price that is struck out no longer applies. */
const IGNORED = /^(?:script|style|template|select|textarea|svg|iframe|table|s|del|strike)$/
const BLOCK = /^(?:br|hr|p|div|li|dd|dt|h[1-6]|section|pre|center|blockquote)$/
/** Style sheets are not loaded, but these classes hide their text wherever they are used. */
const HIDING_CLASS = /(?:^|\s)(?:sr-only|visually-?hidden|screen-reader-text|sortkey)(?:\s|$)/
const ZERO_WIDTH = /[\u00ad\u200b-\u200f\u2060]/g

/** Whether an element begins a new line. */
export const isBlock = ({ tagName }: PageElement): boolean => BLOCK.test(tagName)

export const isHeading = ({ tagName }: PageElement): boolean => /^h[1-6]$/.test(tagName)

export const attributeOf = ({ attrs }: PageElement, wanted: string): string | undefined => attrs.find(({ name }) => name === wanted)?.value

/** Whether an element takes up no space. */
export const isHidden = (element: PageElement): boolean =>
  attributeOf(element, 'hidden') !== undefined || /(?:^|;)\s*display\s*:\s*none/i.test(attributeOf(element, 'style') ?? '')

const isUnseen = (element: PageElement): boolean =>
  IGNORED.test(element.tagName) ||
  isHidden(element) ||
  /visibility\s*:\s*hidden|line-through/i.test(attributeOf(element, 'style') ?? '') ||
  HIDING_CLASS.test(attributeOf(element, 'class') ?? '')

/**
 * Returns the text that a person sees in an element, without raised footnote marks. Digits on different lines never form one number.
 * `keeps` is called with each text node outside those marks, and can leave it out. `onMark` gets each mark that follows a digit.
 */
export function visibleText(
  element: PageElement,
  keeps?: (node: PageNode, text: string) => boolean,
  onMark?: (mark: PageElement) => void,
): string {
  const parts: string[] = []
  let [tail, isNewLine, isNewElement] = ['', false, false]
  function add(raw: string) {
    const text = raw.replace(ZERO_WIDTH, '').replace(/\s+/g, ' ')
    const isBlank = text.trim() === ''
    // A space would pass for a thousands separator. A time of day may follow its date, and a year its month and day.
    const isApart = isNewLine || (isNewElement && (tail.endsWith(' ') || text.startsWith(' ')))
    const wouldJoinDigits =
      isApart &&
      /\d[.,]? ?$/.test(tail) &&
      /^ ?[.,]?\d(?!\d?:\d\d)/.test(text) &&
      !(/[a-z]\.? \d\d?,? ?$/.test(tail) && /^ ?\d{4}\b/.test(text))
    const part = (wouldJoinDigits ? ' / ' : isNewLine ? ' ' : '') + text
    parts.push(part)
    tail = (tail + part).slice(-40).replace(/ +$/, ' ')
    if (!isBlank) [isNewLine, isNewElement] = [false, false]
  }
  function visit(node: PageNode) {
    if ('value' in node) return add(keeps?.(node, node.value.replace(ZERO_WIDTH, '')) === false ? '' : node.value)
    if (!('tagName' in node) || (node !== element && isUnseen(node))) return
    // A heading inside an unclosed one is read by itself, and not again for each heading around it.
    if (node !== element && isHeading(node) && isHeading(element)) return
    if (node !== element && (node.tagName === 'sup' || node.tagName === 'sub')) {
      const mark = isHeading(element) && node.childNodes.some((child) => 'tagName' in child) ? '' : visibleText(node)
      // Cents, an exponent or a count of zeros belong to the number, which is then refused instead of being read without them.
      const isPart =
        /^[-−.,]?\d+$/.test(mark) &&
        (node.tagName === 'sub' ? /\d$/ : mark.length > 1 ? /(?:^|[^\d.,])\d+(?:[.,]\d{3})*[.,]?$/ : /(?:^|[^\d.,])10$|\d[.,]$/).test(tail)
      if (isPart) add(`^${mark}`)
      else if (/^[-−$€£%]$/.test(mark) || (node.tagName === 'sub' && !/\d ?$/.test(tail))) add(mark)
      else {
        if (/\d[.,]? ?$/.test(tail)) onMark?.(node)
        isNewLine = true
      }
      return
    }
    const cross = () => {
      isNewLine ||= isBlock(node)
      isNewElement = true
    }
    cross()
    for (const child of node.childNodes) visit(child)
    cross()
  }
  if (!/visibility\s*:\s*hidden/i.test(attributeOf(element, 'style') ?? '')) visit(element)
  return parts.join('').replace(/ +/g, ' ').trim()
}
