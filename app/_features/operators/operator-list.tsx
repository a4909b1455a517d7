import { Trash2 } from 'lucide-react'
import type { NodeOperator } from '@/app/_schemas'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { MonoId } from '@/app/_ui/display/mono'
import { type Column, Table } from '@/app/_ui/display/table'
import { Card } from '@/app/_ui/layout/card'
import { EmptyState } from '@/app/_ui/layout/empty-state'
import { NodeVersion } from './node-version'
import { LastSeen, StatusBadge } from './status-badge'
import { operatorsTexts as texts } from './texts'

const COLUMNS: readonly Column<NodeOperator>[] = [
  {
    id: 'name',
    head: texts.name,
    className: 'wrap-anywhere min-w-24',
    cell: ({ name, address }) => <TextLink href={`/operators/${address}`}>{name}</TextLink>,
  },
  { id: 'address', head: texts.address, wideOnly: true, cell: ({ address }) => <MonoId id={address} /> },
  { id: 'status', head: texts.status, cell: (operator) => <StatusBadge {...operator} /> },
  { id: 'seen', head: texts.lastSeen, wideOnly: true, cell: ({ seenMs }) => <LastSeen seenMs={seenMs} /> },
  { id: 'source', head: texts.source, wideOnly: true, cell: ({ source }) => texts.sources[source] },
  {
    id: 'version',
    head: (
      <>
        {texts.version}
        <span className="max-md:hidden">, {texts.selfReported}</span>
      </>
    ),
    cell: (operator) => <NodeVersion operator={operator} />,
  },
]

/** An operator from the open, bonded pool has no Remove button: only leaving the pool or being slashed ends its membership. */
const removeColumn = (onRemove: (operator: NodeOperator) => void): Column<NodeOperator> => ({
  id: 'actions',
  head: <span className="sr-only">{texts.actions}</span>,
  className: 'text-right',
  cell: (operator) =>
    operator.source === 'added' && (
      <IconButton
        label={texts.remove.button(operator.name)}
        icon={<Trash2 size={14} aria-hidden="true" />}
        onClick={() => onRemove(operator)}
      />
    ),
})

/** The operators whose nodes may connect. `onRemove` is given for admins. */
export function OperatorList({
  operators,
  onRemove,
}: {
  operators: readonly NodeOperator[]
  onRemove: ((operator: NodeOperator) => void) | undefined
}) {
  if (operators.length === 0)
    return (
      <Card>
        <EmptyState title={texts.empty.title} text={texts.empty.text} />
      </Card>
    )
  const online = operators.filter(({ isOnline }) => isOnline).length
  return (
    <Card flush title={texts.list} hint={texts.online(online, operators.length)}>
      <Table
        caption={texts.title}
        columns={onRemove ? [...COLUMNS, removeColumn(onRemove)] : COLUMNS}
        rows={operators}
        rowKey={({ address }) => address}
      />
    </Card>
  )
}
