'use client'
import { Button } from '@/app/_ui/controls/button'
import { Fault } from '@/bricks/kit'
import { withBigIntegersOf } from '@/bricks/kit/substrate/big-integers'
import { type Excerpt, entryName, excerptSchema } from '@/bricks/kit/substrate/excerpt-schema'
import { checkCompatible } from '@/bricks/kit/substrate/fields'
import { routes } from '../../../../_client/api'
import { useQuery } from '../../../../_client/use-query'
import { substrateTexts } from '../../../texts/substrate'
import { same } from '../../../versions/same'
import { Notice } from './notice'

const texts = substrateTexts.entry

/** Shows the chain’s documentation of a stored entry, and offers the chain’s current types if they differ from the stored ones. */
export function StoredEntry({
  chain,
  entry,
  results,
  onUpdate,
}: {
  chain: string
  entry: Excerpt
  results: readonly string[]
  onUpdate: (current: Excerpt) => void
}) {
  const { kind, pallet, name } = entry
  const query = useQuery(routes.readSubstrateEntry, { params: { chain, kind, pallet, name } })
  if (query.state === 'loading') return null
  if (query.state === 'failed') return <Notice tone="warn" text={`${query.problem.detail} ${query.problem.remedy}`} />
  const current = excerptSchema.safeParse(query.data.excerpt).data
  const docs = query.data.docs.trim()
  const reason = current && whyIncompatible(entry, current, results)
  return (
    <>
      {current && !same(entry, current) && (
        <Notice {...(reason && { tone: 'warn' })} text={reason ? texts.incompatible(reason) : texts.changed(entryName(entry))}>
          <Button size="sm" onClick={() => onUpdate(current)}>
            {texts.update}
          </Button>
        </Notice>
      )}
      {docs !== '' && (
        // The text comes from a node, so it is never rendered as Markdown.
        <details open={docs.length <= 200} className="mt-1.5 text-2xs">
          <summary className="cursor-pointer text-ink-3">{texts.docs}</summary>
          <p className="mt-1 whitespace-pre-line break-words text-ink-2">{docs.slice(0, 4000).replace(/(?<=\S)\n(?=[^\s*-])/g, ' ')}</p>
        </details>
      )}
    </>
  )
}

function whyIncompatible(stored: Excerpt, current: Excerpt, results: readonly string[]): string | undefined {
  try {
    // An entry that was stored with a U256 as a list of words still runs.
    checkCompatible(withBigIntegersOf(current, stored), current, results.length > 0 ? results : undefined)
    return undefined
  } catch (error) {
    return Fault.from(error).message
  }
}
