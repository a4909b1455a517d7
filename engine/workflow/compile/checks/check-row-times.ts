import type { RowChoice } from '../../../../bricks/kit/definition/row-choice'
import type { Diagnostic, Fix } from '../../graph/diagnostic'
import type { PortRef } from '../../graph/graph'
import type { ResolvedNode } from '../resolve'

/**
 * Warns if a brick gets a value and its time from two readers of one document, which may read different rows. A series that has stopped
 * would then pass under the date of the newest row. Code: `time_of_other_row`.
 */
export function checkRowTimes(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const byId = new Map(nodes.map((item) => [item.node.id, item]))
  /** Follows the `value` inputs upstream from a port to a reader. `to` is the input at which the reader’s own wire ends. */
  const readerBehind = (to: PortRef): { reader: ResolvedNode; row: RowChoice; to: PortRef } | undefined => {
    const from = byId.get(to.node)?.from[to.port]
    const reader = from && byId.get(from.node)
    if (!reader?.config) return undefined
    if (!reader.brick.data?.rowChoice) return readerBehind({ node: reader.node.id, port: 'value' })
    const row = from?.port === 'value' && reader.brick.data.rowChoice(reader.config)
    return row ? { reader, row, to } : undefined
  }
  return nodes.flatMap(({ node: { id: node } }): Diagnostic[] => {
    const time = readerBehind({ node, port: 'time' })
    const value = time && readerBehind({ node, port: 'value' })
    if (!time || !value || time.reader.from.value?.node !== value.reader.from.value?.node || !mayDiffer(value.row, time.row)) return []
    const { reader, row } = value
    const wire = { from: { node: reader.node.id, port: 'time' }, to: time.to }
    const title = 'Use the time of the value’s own row'
    const fix: Fix = reader.outputs.time
      ? { kind: 'add-wire', title, ...wire }
      : { kind: 'set-settings', title, node: reader.node.id, settings: { [row.timeSetting]: time.row.field }, wire }
    const message = `The value and its time may come from different rows, so a series that has stopped would look fresh. Take both from one ${reader.brick.title} brick.`
    return [{ severity: 'warning', code: 'time_of_other_row', node, port: 'time', message, fix }]
  })
}

function mayDiffer(value: RowChoice, time: RowChoice): boolean {
  // A document’s only date applies to all of its rows, and a list of all dates includes that of the value.
  if (time.take === 'all' || (time.take === 'one' && time.filter === '')) return false
  if (value.filter !== time.filter) return true
  return time.take !== 'one' && (value.skips || time.skips || (value.take !== 'one' && value.take !== 'all' && value.take !== time.take))
}
