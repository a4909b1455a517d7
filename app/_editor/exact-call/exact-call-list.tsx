import { Fragment } from 'react'
import { Badge } from '@/app/_ui/display/badge'
import type { Entered, ExactArgument, ExactCall, PortRef } from '@/engine/core'
import { exactCallTexts as texts } from './texts'

interface ExactCallListProps {
  calls: readonly ExactCall[]
  /** Says where the value of a wire comes from. */
  sourceOf: (output: PortRef) => string
}

/** The calls of one brick. Each argument shows what was entered above what the receiver gets, and neither is ever cut. */
export function ExactCallList({ calls, sourceOf }: ExactCallListProps) {
  return (
    <ol className="flex flex-col gap-2 text-xs [overflow-wrap:anywhere]">
      {calls.map(({ name, contract, args, status }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a call is identified by its position, and several may have one name
        <li key={index} className="divide-y divide-line rounded-2 border border-line-strong *:px-2 *:py-1.5">
          <p>
            {calls.length > 1 && <span className="text-ink-3">{index + 1}. </span>}
            <span className="figures font-medium">{name}</span>
            {contract && (
              <span className="text-2xs text-ink-3">
                {' '}
                {texts.on} <span className="figures">{contract}</span>
              </span>
            )}
          </p>
          {status !== 'made' && <p className="text-2xs text-warn">{texts[status]}</p>}
          {args.length === 0 && <p className="text-ink-3">{texts.noArguments}</p>}
          {args.map((argument) => (
            <Argument key={argument.name} argument={argument} sourceOf={sourceOf} />
          ))}
        </li>
      ))}
    </ol>
  )
}

function Argument({ argument, sourceOf }: { argument: ExactArgument } & Pick<ExactCallListProps, 'sourceOf'>) {
  const { name, type, decimals, entered } = argument
  return (
    <fieldset aria-label={name} className="min-w-0">
      <p className="mb-0.5">
        <span className="font-medium">{name}</span>{' '}
        <span className="text-2xs text-ink-3">
          <span className="figures">{type}</span>
          {decimals !== undefined && ` · ${texts.decimals(decimals)}`}
        </span>
      </p>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] items-baseline gap-x-2 gap-y-0.5 text-2xs">
        <dt className="text-ink-3">{texts.entered}</dt>
        <dd className="text-ink-2">
          <EnteredValue entered={entered} sourceOf={sourceOf} />
        </dd>
        <dt className="text-ink-3">{texts.sent}</dt>
        <dd>
          <SentValue {...argument} />
        </dd>
      </dl>
    </fieldset>
  )
}

/** Shows a text with all its white space. A long line wraps after a comma if it can, and keeps its indentation. */
function Exact({ children: text }: { children: string }) {
  return (
    <span className="figures block min-w-0 whitespace-pre-wrap">
      {text.split('\n').map((line, lineIndex) => {
        const content = line.trimStart()
        const indentation = line.slice(0, line.length - content.length)
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines may be equal, and are never reordered
          <span key={lineIndex} className="flex min-h-lh">
            {indentation && <span className="whitespace-pre">{indentation}</span>}
            <span className="min-w-0">
              {content.split(/(?<=,)(?! )/).map((part, partIndex) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: as above
                <Fragment key={partIndex}>
                  {part}
                  <wbr />
                </Fragment>
              ))}
            </span>
          </span>
        )
      })}
    </span>
  )
}

function EnteredValue({ entered, sourceOf }: { entered: Entered } & Pick<ExactCallListProps, 'sourceOf'>) {
  switch (entered.kind) {
    case 'typed':
      return <Exact>{entered.text}</Exact>
    case 'wire':
      return (
        <>
          <span className="block">{sourceOf(entered.from)}</span>
          {entered.text !== undefined && <Exact>{entered.text}</Exact>}
        </>
      )
    case 'item':
      return texts.item(entered.field)
    default:
      return <span className="text-ink-3">{texts[entered.kind]}</span>
  }
}

function SentValue({ entered, sent, problem }: ExactArgument) {
  if (problem !== undefined) return <span className="text-bad">{problem}</span>
  const comesWithRun = entered.kind === 'wire' || entered.kind === 'item'
  if (!sent) return <span className="text-ink-3">{comesWithRun ? texts.unknown : texts.notSent}</span>
  const marks = [...(sent.basis === 'fixed' ? [] : [texts.basis[sent.basis]]), ...(entered.kind === 'item' ? [texts.firstItem] : [])]
  return (
    <span className="flex flex-wrap items-baseline gap-x-1.5">
      <Exact>{sent.text}</Exact>
      {marks.map((mark) => (
        <Badge key={mark} dashed>
          {mark}
        </Badge>
      ))}
    </span>
  )
}
