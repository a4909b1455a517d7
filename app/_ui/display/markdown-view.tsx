import { lexer, type Token, type Tokens } from 'marked'
import { TextLink } from '../controls/text-link'
import { cx } from '../cx'
import { uiTexts } from '../texts'
import { CodeBlock } from './code-block'
import { anchorOf } from './heading-anchor'

/** An image of a page, with its size in pixels. */
export interface Picture {
  src: string
  width: number
  height: number
}

/** Renders a help page from Markdown, without its first heading, because the page has its own title. HTML is escaped. */
export function MarkdownView({ text, wide = false }: { text: string /** Lines as long as there is room for. */; wide?: boolean }) {
  const [first, ...rest] = lexer(text).filter(({ type }) => type !== 'space')
  const blocks = first?.type === 'heading' && first.depth === 1 ? rest : first ? [first, ...rest] : rest
  return (
    <div className={cx('flex flex-col gap-3 text-sm leading-normal', !wide && 'max-w-160')}>
      <Blocks tokens={blocks.map((block) => (is(block, 'heading') ? { ...block, id: anchorOf(block.text) } : block))} />
    </div>
  )
}

/** Renders a few lines of Markdown, such as a note, keeping their line breaks. HTML is escaped. */
export const MarkdownText = ({ text }: { text: string }) => (
  <Blocks tokens={lexer(text, { breaks: true }).filter(({ type }) => type !== 'space')} />
)

// The tokens never reorder, so their indexes serve as React keys.
/** Renders Markdown that is already tokenised. */
export const Blocks = ({ tokens }: { tokens: readonly Token[] }) =>
  tokens.map((token, at) => {
    const key = `${at}${token.type}`
    return <Block key={key} token={token} />
  })

function Block({ token }: { token: Token }) {
  if (is(token, 'heading')) return <Heading heading={token} />
  if (is(token, 'paragraph'))
    return (
      <p className="text-ink-2">
        <InlineTokens tokens={token.tokens} />
      </p>
    )
  if (is(token, 'code')) return <CodeBlock text={token.text} label={uiTexts.example} />
  if (is(token, 'list')) return <List list={token} />
  if (is(token, 'table')) return <TableView table={token} />
  if (is(token, 'blockquote'))
    return (
      <blockquote className="border-line-strong border-l-2 pl-3">
        <Blocks tokens={token.tokens} />
      </blockquote>
    )
  if (is(token, 'text')) return <InlineTokens tokens={token.tokens ?? [token]} />
  return token.type === 'space' ? null : <p className="text-ink-2">{token.raw}</p>
}

function Heading({ heading: { depth, tokens, anchor, id = anchor } }: { heading: TokenTypes['heading'] }) {
  const Tag = depth > 2 ? 'h3' : 'h2'
  const isChapter = anchor !== undefined && depth === 2
  return (
    <Tag id={id} className={cx('font-strong first:mt-0', isChapter ? 'mt-7 text-lg' : 'mt-3 text-md')}>
      {anchor === undefined ? (
        <InlineTokens tokens={tokens} />
      ) : (
        <a href={`#${anchor}`} className="group rounded-1">
          <InlineTokens tokens={tokens} />
          <span aria-hidden="true" className="ml-1.5 text-ink-off opacity-0 group-hover:opacity-100">
            #
          </span>
        </a>
      )}
    </Tag>
  )
}

function List({ list: { ordered, items } }: { list: Tokens.List }) {
  const Tag = ordered ? 'ol' : 'ul'
  return (
    <Tag className={cx('pl-5 text-ink-2', ordered ? 'list-decimal' : 'list-disc marker:text-ink-off')}>
      {items.map((item) => (
        <li key={item.raw} className="py-0.5">
          <Blocks tokens={item.tokens} />
        </li>
      ))}
    </Tag>
  )
}

/** A cell with more characters than this counts as prose rather than a number or a name. */
const MAX_SHORT_CELL_LENGTH = 30

/** A table. Three columns of prose do not fit a phone, so there each row is stacked, and its last cell is shown with its heading. */
function TableView({ table: { header, rows } }: { table: Tokens.Table }) {
  const isStacked = header.length === 3 && rows.some((row) => row.some(({ text }) => text.length > MAX_SHORT_CELL_LENGTH))
  return (
    <div className="overflow-x-auto">
      <table className={cx('w-full text-[0.925em]', isStacked && 'max-md:block')}>
        <thead className={cx(isStacked && 'max-md:hidden')}>
          <tr>
            {header.map((cell) => (
              <th key={cell.text} scope="col" className="border-line border-b py-1.5 pr-4 text-left font-medium text-ink-3">
                <InlineTokens tokens={cell.tokens} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody className={cx(isStacked && 'max-md:block')}>
          {rows.map((row) => (
            <tr
              key={row.map(({ text }) => text).join('|')}
              className={cx(isStacked && 'max-md:block max-md:border-line max-md:border-b max-md:py-2')}
            >
              {row.map((cell, column) => (
                <td
                  key={`${header[column]?.text}`}
                  className={cx(
                    'border-line border-b py-1.5 pr-4 align-top text-ink-2',
                    isStacked && 'max-md:block max-md:border-0 max-md:py-0.5 max-md:empty:hidden',
                  )}
                >
                  {isStacked && column > 1 && cell.text !== '' && (
                    <span className="text-ink-3 md:hidden">
                      <InlineTokens tokens={header[column]?.tokens ?? []} />:{' '}
                    </span>
                  )}
                  <InlineTokens tokens={cell.tokens} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

const InlineTokens = ({ tokens }: { tokens: readonly Token[] }) =>
  tokens.map((token, at) => {
    const key = `${at}${token.type}`
    return <InlineToken key={key} token={token} />
  })

function InlineToken({ token }: { token: Token }) {
  if (is(token, 'codespan')) return <code className="figures break-words rounded-1 bg-hover px-1 py-px text-[0.925em]">{token.text}</code>
  if (is(token, 'strong'))
    return (
      <strong className="font-strong text-ink">
        <InlineTokens tokens={token.tokens} />
      </strong>
    )
  if (is(token, 'em'))
    return (
      <em>
        <InlineTokens tokens={token.tokens} />
      </em>
    )
  if (is(token, 'link') && isSafe(token.href))
    return (
      <TextLink href={token.href}>
        <InlineTokens tokens={token.tokens} />
      </TextLink>
    )
  if (is(token, 'image') && token.picture)
    // biome-ignore lint/performance/noImgElement: the app is built without an image optimiser
    return <img {...token.picture} alt={token.text} loading="lazy" className="h-auto max-w-full rounded-3 border border-line" />
  if (is(token, 'text') && token.tokens) return <InlineTokens tokens={token.tokens} />
  return <span>{is(token, 'text') || is(token, 'escape') ? decodeEntities(token.text) : token.raw}</span>
}

interface TokenTypes {
  /** A heading of the manual has an `anchor`, and links to itself. With only an `id`, it is just the target of links. */
  heading: Tokens.Heading & { anchor?: string; id?: string }
  paragraph: Tokens.Paragraph
  code: Tokens.Code
  list: Tokens.List
  table: Tokens.Table
  blockquote: Tokens.Blockquote
  text: Tokens.Text
  escape: Tokens.Escape
  codespan: Tokens.Codespan
  strong: Tokens.Strong
  em: Tokens.Em
  link: Tokens.Link
  /** An image without a resolved `picture` is rendered as text. */
  image: Tokens.Image & { picture?: Picture }
}

const is = <Tag extends keyof TokenTypes>(token: Token, kind: Tag): token is TokenTypes[Tag] => token.type === kind

/** Decodes the HTML entities with which Markdown authors escape special characters. */
const decodeEntities = (text: string): string =>
  text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&quot;', '"').replaceAll('&amp;', '&')

/** Allows only links to this app or to the web, so that a link cannot run a script. */
const isSafe = (href: string): boolean => /^(?:https?:\/\/|\/(?![/\\])|#)/.test(href)
