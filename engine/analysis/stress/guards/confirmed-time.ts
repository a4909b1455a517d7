import { formatDuration } from '../../../../bricks/kit'
import { readTimestamp } from '../../../../bricks/kit/time/timestamp'
import { newestBrick } from '../../../workflow/compile/resolve'
import { proposeAge } from '../../../workflow/source/history/propose-age'
import type { Target } from '../cases'
import { type Candidate, type GuardContext, insertion } from './candidate'

/** Age checks for the confirmed readers of a source: a Max age that gets the reader’s time, with the limit that the editor proposes. */
export function confirmedTimeCandidates({ readers }: Target, { graph, stressContext }: GuardContext): Candidate[] {
  const maxAge = newestBrick(stressContext.catalogue, 'max-age')
  return readers.flatMap(({ id, confirmed, time }) => {
    const timestamp = readTimestamp(time ?? null, confirmed.time?.format === 'period' ? 'period' : 'auto')
    const maxAgeMs = timestamp && proposeAge(timestamp, [], { nowMs: stressContext.nowMs }).maxAgeMs
    if (!maxAge || maxAgeMs === undefined) return []
    const config = { maxAgeMs, ...(confirmed.time?.format === 'period' && { format: 'period' }) }
    const title = `Add a Max age of ${formatDuration(maxAgeMs)} after ${id}, with its confirmed time`
    const extraWire = { from: { node: id, port: 'time' }, port: 'time', settings: {} }
    return graph.wires
      .filter(({ from }) => from.node === id && from.port === 'value')
      .map(({ to }) =>
        insertion('max-age', { kind: 'insert', title, brick: maxAge.id, config, on: { to }, extraWire }, maxAge.version, graph),
      )
  })
}
