import { type DefaultTreeAdapterMap, defaultTreeAdapter, Parser, type Token, Tokenizer } from 'parse5'
import { textTooLarge } from '../../text-fields'

export type PageNode = DefaultTreeAdapterMap['node']
export type PageElement = DefaultTreeAdapterMap['element']

export const MAX_NESTING = 256
const MAX_ELEMENTS = 200_000
const MAX_ATTRIBUTES = 200
/** The parser searches an element’s children to move misplaced content. This limits the children that it passes in all. */
const MAX_SEARCHED = 20_000_000
/** An unclosed formatting tag is copied into each later block. This limits the characters that the copies’ attributes add to a page. */
const MAX_COPIED = 2_000_000

class LimitedTokenizer extends Tokenizer {
  protected override _leaveAttrName(): void {
    const token = this.currentToken
    if (token && 'attrs' in token && token.attrs.length >= MAX_ATTRIBUTES) throw textTooLarge(`${MAX_ATTRIBUTES} attributes in one tag`)
    super._leaveAttrName()
  }
}

class PageParser extends Parser<DefaultTreeAdapterMap> {
  unclosed: PageNode[] = []

  override onEof(token: Token.EOFToken): void {
    this.unclosed.push(...this.openElements.items.slice(0, this.openElements.stackTop + 1))
    super.onEof(token)
  }
}

/**
 * Parses a page as a browser without scripts does. `unclosed` are the elements inside which the text ends. The standard’s algorithm takes
 * quadratic time for deep nesting, many attributes and misplaced content, so each has a limit. @throws {Fault} `text_too_large`.
 */
export function parsePage(text: string): { document: PageNode; unclosed: PageNode[] } {
  let [elements, searched, attributeChars] = [0, 0, 0]
  function search(parent: DefaultTreeAdapterMap['parentNode'] | null) {
    searched += parent?.childNodes.length ?? 0
    if (searched > MAX_SEARCHED) throw textTooLarge('the supported amount of misplaced HTML')
  }
  const parser: PageParser = new PageParser({
    scriptingEnabled: false,
    treeAdapter: {
      ...defaultTreeAdapter,
      createElement(...parts) {
        if (++elements > MAX_ELEMENTS) throw textTooLarge(`${MAX_ELEMENTS} elements`)
        if (parser.openElements.stackTop >= MAX_NESTING) throw textTooLarge(`${MAX_NESTING} levels of elements`)
        for (const { name, value } of parts[2]) attributeChars += name.length + value.length
        if (attributeChars > text.length + MAX_COPIED) throw textTooLarge('the supported amount of unclosed HTML')
        return defaultTreeAdapter.createElement(...parts)
      },
      insertBefore(parent, node, reference) {
        search(parent)
        defaultTreeAdapter.insertBefore(parent, node, reference)
      },
      insertTextBefore(parent, content, reference) {
        search(parent)
        defaultTreeAdapter.insertTextBefore(parent, content, reference)
      },
      detachNode(node) {
        search(node.parentNode)
        defaultTreeAdapter.detachNode(node)
      },
      // Repeated <body> tags would pile up their attributes.
      adoptAttributes: () => undefined,
    },
  })
  parser.tokenizer = new LimitedTokenizer(parser.options, parser)
  parser.tokenizer.write(text, true)
  return { document: parser.document, unclosed: parser.unclosed }
}
