import type { UsedHost } from '@/app/_schemas'
import { Mono } from '@/app/_ui/display/mono'
import { type Column, Table } from '@/app/_ui/display/table'
import { Card } from '@/app/_ui/layout/card'
import { settingsTexts } from './texts'
import { UsedByList } from './used-by-list'

const texts = settingsTexts.hostList

const columns: Column<UsedHost>[] = [
  { id: 'host', head: texts.host, className: 'max-sm:w-1/2', cell: ({ host }) => <Mono className="break-all">{host}</Mono> },
  { id: 'usedBy', head: settingsTexts.usedBy, cell: ({ usedBy }) => <UsedByList usedBy={usedBy} /> },
]

/** The hosts that the owner’s deployments depend on, each with those deployments. */
export function HostList({ hosts }: { hosts: readonly UsedHost[] }) {
  if (hosts.length === 0) return null
  return (
    <Card title={texts.title} hint={texts.hint} flush>
      <Table caption={texts.title} columns={columns} rows={hosts} rowKey={({ host }) => host} />
    </Card>
  )
}
