import { lexer, type Token, type Tokens, walkTokens } from 'marked'
import { anchorOf } from '@/app/_ui/display/heading-anchor'
import type { Picture } from '@/app/_ui/display/markdown-view'

/** A heading of a page, with the plain text below it until the next one. */
export interface Section {
  /** Its anchor, as GitHub makes it. */
  id: string
  title: string
  depth: number
  text: string
}

/** A parsed page of the manual, ready to be rendered and searched. */
export interface ManualPage {
  title: string
  /** The plain text before the first section. */
  lead: string
  tokens: Token[]
  sections: Section[]
}

/** Resolves a page’s links and images to URLs of the app. Returns undefined for files that the app does not serve. */
export interface UrlResolver {
  hrefOf: (link: string) => string | undefined
  pictureOf: (path: string) => Picture | undefined
}

/** Parses a page. Its first heading is its title. Headings get anchors, and links and images are resolved to URLs of the app. */
export function readPage(markdown: string, { hrefOf, pictureOf }: UrlResolver): ManualPage {
  const [first, ...tokens] = lexer(markdown).filter((token) => token.type !== 'space' && !isComment(token))
  if (first?.type !== 'heading') throw new Error('A page of the manual begins with its title.')
  walkTokens(tokens, (token) => {
    if (token.type === 'link') resolveLink(token as Tokens.Link, hrefOf(token.href))
    if (token.type === 'image') Object.assign(token, { picture: pictureOf(token.href) })
  })
  const before: Section = { id: '', title: '', depth: 0, text: '' }
  const sections = [before]
  for (const token of tokens) {
    if (token.type === 'heading') {
      const { text, depth } = token as Tokens.Heading
      const section = { id: anchorOf(text), title: textOf(token), depth, text: '' }
      Object.assign(token, { anchor: section.id })
      sections.push(section)
    } else {
      const section = sections.at(-1) ?? before
      section.text = `${section.text} ${textOf(token)}`.trim()
    }
  }
  return { title: textOf(first), lead: before.text, tokens, sections: sections.slice(1) }
}

/** Comments mark the generated parts of a page. */
const isComment = ({ type, raw }: Token): boolean => type === 'html' && /^<!--[^>]*-->$/.test(raw.trim())

/** A link that has no URL in the app becomes plain text. */
function resolveLink(link: Tokens.Link, href: string | undefined) {
  if (href === undefined) Object.assign(link, { type: 'text' })
  else link.href = href
}

/** Returns a token’s plain text, without markup. */
export function textOf(token: Token): string {
  if (token.type === 'table') {
    const { header, rows } = token as Tokens.Table
    return [header, ...rows].map((row) => row.map((cell) => cell.tokens.map(textOf).join('')).join(' ')).join(' ')
  }
  if (token.type === 'list') return (token as Tokens.List).items.map((item) => item.tokens.map(textOf).join(' ')).join(' ')
  if (token.type === 'image') return ''
  if ('tokens' in token && token.tokens) return token.tokens.map(textOf).join('')
  return 'text' in token ? String(token.text) : ''
}
