import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { RunSource } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { type Column, Table } from '@/app/_ui/display/table'
import { docsHref } from '@/app/_ui/docs-href'
import { Card } from '@/app/_ui/layout/card'
import { runTexts } from '../texts'
import { compareHrefOf } from './compare-href'

const STATES = { ok: 'Read', failed: 'Failed', disputed: 'No majority', closed: 'Closed', waiting: 'Waiting' }

interface Props {
  sources: readonly RunSource[]
  /** The run’s id, if the user may open it in the editor. */
  editableRun: string | undefined
  chains: NamedChains
  /** The names of the bricks that have one, by their ids. */
  brickNames?: Readonly<Record<string, string>> | undefined
}

/** Each source’s value or failure in one run. */
export function RunSourcesCard({ sources, editableRun, chains, brickNames = {} }: Props) {
  const names = new Map(Object.entries(brickNames))
  const hasSeveralBricks = new Set(sources.map(({ node }) => node)).size > 1
  const columns: Column<RunSource>[] = [
    {
      id: 'name',
      head: 'Source',
      cell: ({ name, node }) => (
        <span className="wrap-anywhere inline-block min-w-24">
          <span className="font-medium">{withChainNames(name, chains)}</span>{' '}
          {(hasSeveralBricks || names.has(node)) && <span className="text-2xs text-ink-3">{names.get(node) ?? node}</span>}
        </span>
      ),
    },
    { id: 'result', head: 'Result', cell: (source) => <Result source={source} href={compareHrefOf(editableRun, source)} /> },
    { id: 'amount', head: 'Value', numeric: true, cell: ({ amount }) => amount ?? '–' },
  ]
  return (
    <Card flush title="Sources" hint="as most workers report them">
      <Table caption="Sources" columns={columns} rows={sources} rowKey={({ node, entry }) => `${node} ${entry}`} />
    </Card>
  )
}

function Result({ source: { state, code, message }, href }: { source: RunSource; href: string | undefined }) {
  if (state !== 'failed' && state !== 'disputed') return <span className="text-ink-2">{STATES[state]}</span>
  return (
    <span className="wrap-anywhere flex flex-wrap items-baseline gap-x-2">
      <span className="text-bad">{message ?? STATES[state]}</span>
      {code && (
        <TextLink href={docsHref(code)} className="font-normal text-2xs">
          {code}
        </TextLink>
      )}
      {href && <TextLink href={href}>{runTexts.compare}</TextLink>}
    </span>
  )
}
